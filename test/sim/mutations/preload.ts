// `node --import ./preload.js?mutation=NAME PROGRAM` runs a program with that bug planted.
import { installMutation } from './install-mutation.js'

installMutation(new URL(import.meta.url).searchParams.get('mutation'))

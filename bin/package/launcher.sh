#!/bin/sh
# Runs the program with the Node beside it, also through a symbolic link and whatever PATH holds.
self=$(command -p readlink -f -- "$0") || exit
exec "${self%/*}/libexec/node" "${self%/*}/dist/bin/ipam.js" "$@"

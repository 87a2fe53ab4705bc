// Node parses the file in NODE_EXTRA_CA_CERTS at every start, which can take longer than the rest of it. The runner
// therefore hides the variable from the tests, and only those that download packages get it back.

/** The environment for a test process. */
export function hideExtraCertificates(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { NODE_EXTRA_CA_CERTS: file, ...rest } = environment
  return file === undefined ? rest : { ...rest, IPAM_TEST_EXTRA_CA_CERTS: file }
}

/** For the rest of this test file. */
export function restoreExtraCertificates(): void {
  const file = process.env.IPAM_TEST_EXTRA_CA_CERTS
  if (file !== undefined) process.env.NODE_EXTRA_CA_CERTS = file
}

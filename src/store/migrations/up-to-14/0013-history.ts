// Finds the changes of one network, which tell what CIDR it had at a time. Only lines that may be one are parsed.

export const history0013 = `
CREATE INDEX changes_by_network ON changes (json_extract(line, '$[8]'))
  WHERE instr(line, '","network",') > 0 AND json_valid(line) AND json_extract(line, '$[7]') = 'network';
`

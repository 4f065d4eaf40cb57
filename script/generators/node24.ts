/** Generates node24/action.yml: the same action on Node 24, which avoids the runner's Node 20 warning. */
export const node24Action = (yaml: string): string =>
  yaml.replace('using: node20', 'using: node24').replace(/^( {2}(?:main|post): )dist\//gm, '$1../dist/')

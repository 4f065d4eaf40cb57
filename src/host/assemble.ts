/** A shell file without its comments: runs of whole lines, and the files that it includes between them. */
export type ShellFile = readonly (string | { readonly include: string })[]

/** Returns the text of a script. A file is included only where it is first named. */
export const assembleScript = (script: ShellFile, partAt: (path: string) => ShellFile): string => {
  const included = new Set<string>()
  const textOf = (piece: ShellFile[number]): string => {
    if (typeof piece === 'string') return piece
    if (included.has(piece.include)) return ''
    included.add(piece.include)
    return partAt(piece.include).map(textOf).join('')
  }
  return script.map(textOf).join('')
}

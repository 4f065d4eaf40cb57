/** Words that stop an etcd, or remove its data or membership. `advises` drops prohibitions first. */
export const DESTROYS =
  /\b(?:stop(?!ped)|kill|remove|delete|rm|wipe|erase|purge|empty (?:it|the)|move (?:it|the|them|aside)|rename|set aside|mask|disable|member (?:remove|add)|start anew)\b/i
export const advises = (next: string): string => next.replace(/\bdo not (?:stop|remove|delete)\b/g, '')

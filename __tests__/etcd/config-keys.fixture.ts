import { KNOWN_FLAGS } from '../../src/etcd/flags/check-flag.js'
import { whyNotInConfigFile } from '../../src/etcd/settings/config-keys.js'

/** Every flag that can be put into a config file, with a value of its type. A string gets "text". */
export const SAMPLES = KNOWN_FLAGS.flatMap(
  (name) =>
    ['text', 'true', '5s', '7']
      .map((value) => ({ name, value }))
      .find((flag) => !whyNotInConfigFile(flag, '3.5.15')) ?? [],
).filter(({ name }) => !/^(?:discovery|proxy|h$|help$)/.test(name))

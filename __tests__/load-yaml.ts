import { yaml } from '../src/etcd/settings/yaml.js'

// Node caches the path of a `require` only for the directory that loaded the package first. If a test
// imported the library first, every call of `yaml()` would search the disk. The bundle needs no such search.
yaml()

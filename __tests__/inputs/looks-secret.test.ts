import { expect, it } from 'vitest'
import { looksSecret } from '../../src/inputs/looks-secret.js'

it.each([
  ['https://ci:hunter22@mirror.example.com', true],
  ['https://token@mirror.example.com', true],
  ['ssh://root:hunter22@192.0.2.1', true],
  ['ssh://root@192.0.2.1', false],
  ['https://mirror.example.com', false],
])('the URL %s is treated as a secret: %s', (url, isSecret) => expect(looksSecret(url)).toBe(isSecret))

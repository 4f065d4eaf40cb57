import { afterAll } from 'vitest'
import { removeFiles } from './pki/openssl.js'

// Runs for each test file. A hook that a fixture registered itself would apply only to the first file,
// because test files share their imports.
afterAll(removeFiles)

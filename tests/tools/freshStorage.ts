// Runs before each unit test file. Node's own `localStorage` prints a warning when it is read, and its `sessionStorage`
// would carry one file's entries into the next.
import { createFakeStorage } from '../../src/session/testing/fakeStorage.ts'

for (const name of ['localStorage', 'sessionStorage'])
  Object.defineProperty(globalThis, name, { value: createFakeStorage().entries, configurable: true, writable: true })

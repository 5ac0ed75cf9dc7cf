// Checks the frames against LevelDB's log format and the checksums of RFC 3720.
import { expect, test } from 'vitest'
import { decode, encode } from './changes.ts'
import { crc32c } from './crc32c.ts'
import { type Bytes, bytesOf, frameRecord, hexOf, readLog } from './frames.ts'

/** LevelDB's block size, in bytes. */
const BLOCK = 32 * 1024

function logOf(...records: readonly Bytes[]): Bytes {
  let log: Bytes = []
  for (const record of records) log = [...log, ...frameRecord(record, log.length, BLOCK)]
  return log
}

const read = (bytes: Bytes, verifiesChecksums = true) => {
  const { records, size, ending } = readLog(bytes, { block: BLOCK, verifiesChecksums })
  return { records: records.map(decode), size, ending }
}

// RFC 3720, B.4; the same values are in LevelDB's util/crc32c_test.cc.
test('CRC-32C', () => {
  const zeros = Array<number>(32).fill(0)
  const samples = [encode('123456789'), zeros, zeros.map(() => 0xff), zeros.map((_, at) => at)]
  expect(samples.map((bytes) => crc32c(bytes).toString(16))).toEqual(['e3069283', '8a9136aa', '62a8ab43', '46dd794e'])
})

test('a record has its length, its type, and a checksum over type and data', () => {
  expect(hexOf(logOf(encode('foo')))).toBe('0xdd5fb37a030001666f6f')
  expect(bytesOf('0xdd5f')).toEqual([0xdd, 0x5f])
})

// The example of doc/log_format.md.
test('records that do not fit into their block are split', () => {
  const sizes = [1000, 97_270, 8000]
  const log = logOf(...sizes.map((size) => Array<number>(size).fill(7)))
  const frames: string[] = []
  for (let at = 0; at < log.length;) {
    const room = BLOCK - (at % BLOCK)
    if (room < 7) {
      frames.push(`${room} bytes of padding: ${log.slice(at, at + room)}`)
      at += room
      continue
    }
    const length = (log[at + 4] as number) + 256 * (log[at + 5] as number)
    frames.push(
      `${['', 'FULL', 'FIRST', 'MIDDLE', 'LAST'][log[at + 6] as number]} ${length} in block ${Math.floor(at / BLOCK)}`,
    )
    at += 7 + length
  }
  expect(frames).toEqual([
    'FULL 1000 in block 0',
    'FIRST 31754 in block 0',
    'MIDDLE 32761 in block 1',
    'LAST 32755 in block 2',
    '6 bytes of padding: 0,0,0,0,0,0',
    'FULL 8000 in block 3',
  ])
  expect(readLog(log, { block: BLOCK, verifiesChecksums: true }).records.map(({ length }) => length)).toEqual(sizes)
})

test('if only a header fits in the block, the record starts there with an empty frame', () => {
  const log = logOf(Array<number>(BLOCK - 14).fill(7), encode('next'))
  expect(log.slice(BLOCK - 7, BLOCK).slice(4)).toEqual([0, 0, 2])
  expect(readLog(log, { block: BLOCK, verifiesChecksums: true }).records.map(({ length }) => length)).toEqual([
    BLOCK - 14,
    4,
  ])
})

test('a torn write is distinguished from corruption', () => {
  const log = logOf(...['one', 'two', 'three'].map(encode))
  const whole = { records: ['one', 'two', 'three'], size: log.length, ending: 'whole' }
  expect(read(log)).toEqual(whole)

  const two = { records: ['one', 'two'], size: 20 }
  expect(read(log.slice(0, -2))).toEqual({ ...two, ending: 'torn' })
  expect(read([...log.slice(0, -2), 0, 0])).toEqual({ ...two, ending: 'torn' })
  expect(read([...log.slice(0, 20), ...Array<number>(12).fill(0)])).toEqual({ ...two, ending: 'torn' })

  const flipped = (at: number) => log.map((byte, place) => (place === at ? byte ^ 1 : byte))
  expect(read(flipped(18))).toEqual({ records: ['one'], size: 10, ending: 'damaged' })
  // A corrupt length that points past the end of the file is detected too.
  expect(read(log.map((byte, place) => (place === 14 ? 200 : byte)))).toMatchObject({ ending: 'damaged' })
  expect(read(flipped(log.length - 1))).toEqual({ ...two, ending: 'damaged' })
  expect(read(flipped(18), false)).toEqual({ ...whole, records: ['one', 'tvo', 'three'] })
})

// See google/leveldb #1287.
test('a torn write that is not truncated looks like corruption once a record follows it', () => {
  const torn = logOf(encode('one'), encode('two')).slice(0, -2)
  const log = [...torn, ...frameRecord(encode('three'), torn.length, BLOCK)]
  expect(read(torn).ending).toBe('torn')
  expect(read(log)).toEqual({ records: ['one'], size: 10, ending: 'damaged' })
})

// Tests what every command that writes does to real files, each in a process of its own.
// @module-tag long
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'

const NODE = [process.execPath, '--import', resolve('build/setUpNode.mjs')]
const SCRIPTS = { faultline: resolve('src/cli/main.ts'), record: resolve('record/main.ts') }
const LINK = '#/leader-election?challenge=two-leaders&do=partition+n1,n2+%7C+n3,n4,n5+at+1s&end'
const ASSIGNED = '--challenge leader-election/two-leaders'
const DESIGN = fs.readFileSync('tests/compat/files/design.json', 'utf8')
const FILES = {
  'd.json': DESIGN,
  'faults.txt': 'crash n1 at 1s',
  'mine.js': 'export default {}',
  'class.csv': `Identifier,Full name,Grade,Maximum grade,Online text,Last modified (grade),Feedback comments
Participant 1,Ann,,20,"${LINK}",-,
Participant 2,Bob,,20,#/leader-election?challenge=two-leaders,-,`,
  'subs/Ann/link.txt': LINK,
  'subs/Ann/report.pdf': '%PDF',
  'subs/Bob.txt': LINK,
  'programs/ann.js': 'export default {',
}

function createFolder(files: Readonly<Record<string, string>> = FILES) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'faultline-outputs-'))
  onTestFinished(() => fs.rmSync(folder, { recursive: true }))
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
    fs.writeFileSync(join(folder, path), text)
  }
  const functions = Object.entries(SCRIPTS).map(
    ([name, script]) => `${name}() { "${[...NODE, script].join('" "')}" "$@"; }`,
  )
  return {
    folder,
    /** Runs a line of Bash, in which `faultline` and `record` are commands. */
    shell: (line: string) =>
      new Promise<{ code: unknown; out: string; err: string }>((done) => {
        const env = { ...process.env, LC_ALL: 'C' }
        const script = [...functions, 'set -o pipefail', line].join('\n')
        execFile('bash', ['-c', script], { cwd: folder, env }, (error, out, err) =>
          done({ code: error?.code ?? 0, out, err }),
        )
      }),
    /** Returns the text of every regular file, by path. */
    readAll: () =>
      Object.fromEntries(
        fs
          .readdirSync(folder, { recursive: true, encoding: 'utf8' })
          .filter((path) => fs.lstatSync(join(folder, path)).isFile())
          .map((path) => [path, fs.readFileSync(join(folder, path), 'utf8')]),
      ),
  }
}

describe.runIf(process.platform === 'linux')('in a shell', () => {
  test.for([
    'faultline run d.json --trace d.json',
    'faultline run - --trace d.json <d.json',
    'faultline run leader-election --script faults.txt --trace ./faults.txt',
    'faultline run blank-page --variant broadcast --program mine.js --trace subs/../mine.js',
    'ln -s d.json d.svg && faultline draw d.json --output d.svg',
    'faultline verify subs --csv subs/Ann/report.pdf',
    'faultline verify subs --csv subs/Bob.txt',
    `ln -s class.csv m.csv && faultline verify class.csv ${ASSIGNED} --moodle m.csv`,
    'ln -s programs/ann.js m.csv && faultline grade token-bucket programs --csv m.csv',
  ])('“%s” is refused, and leaves its input whole', async (line) => {
    const { shell, readAll } = createFolder()
    expect(await shell(line)).toEqual({ code: 2, out: '', err: expect.stringMatching(/^.*replace the input.*\n$/) })
    expect(readAll()).toEqual(FILES)
  })

  test.for([
    ['faultline verify class.csv --csv none/a.csv', 'Its folder does not exist'],
    ['faultline run leader-election --trace subs', 'It is a folder'],
    [`ln -s a.csv b.csv && faultline verify class.csv ${ASSIGNED} --csv a.csv --marks b.csv`, 'a file of its own'],
    ['faultline run d.json --until 1s >/dev/full', 'The disk is full'],
    ['faultline import - </dev/zero', 'is 1 MB'],
    [
      'truncate -s 5G big.csv && faultline verify big.csv; code=$?; rm big.csv; exit $code',
      '“big.csv” is too large.* 50 MB',
    ],
  ])('“%s” gives one line, and writes nothing', async ([line = '', message = '']) => {
    const { shell, readAll } = createFolder()
    const pattern = new RegExp(`^.*${message.replace('a file', 'output file')}.*\n$`)
    expect(await shell(line)).toEqual({ code: 2, out: '', err: expect.stringMatching(pattern) })
    expect(readAll()).toEqual(FILES)
  })

  test.for([
    ['faultline run leader-election --trace old.csv', 'old.csv'],
    ['faultline draw d.json --output old.svg', 'old.svg'],
    ['faultline verify big.txt --csv old.csv', 'old.csv'],
    ['faultline grade token-bucket $(yes programs | head -20) --csv old.csv', 'old.csv'],
    ['record saga/half-done --script --to .', 'saga-half-done.en.script.txt'],
  ])('a short write in “%s” leaves the former file whole', async ([line, output = '']) => {
    const files = { ...FILES, 'big.txt': `Ann ${LINK}\n`.repeat(20), [output]: 'former' }
    const { shell, readAll } = createFolder(files)
    expect(await shell(`ulimit -f 1; ${line}`)).toMatchObject({ code: 2, err: expect.stringContaining('EFBIG') })
    expect(readAll()).toEqual(files)
  })

  test('a short write of standard output is an error', async () => {
    const result = await createFolder().shell('ulimit -f 1; faultline import d.json >copy.json')
    expect(result).toMatchObject({ code: 2, err: expect.stringContaining('The output cannot be written (EFBIG)') })
  })

  test('Ctrl+C during a write leaves the former file, and nothing else', async () => {
    const files = { 'trace.txt': 'former' }
    const { folder, readAll } = createFolder(files)
    const [node = '', ...args] = [...NODE, SCRIPTS.faultline, 'run', 'leader-election', '--until', '20min']
    const child = spawn(node, [...args, '--trace', 'trace.txt'], { cwd: folder, stdio: 'ignore' })
    const watcher = fs.watch(folder, () => {
      watcher.close()
      child.kill('SIGINT')
    })
    expect(await once(child, 'exit')).toEqual([null, 'SIGINT'])
    expect(readAll()).toEqual(files)
  })

  test('a link is followed, and the file keeps its permissions', async () => {
    const { shell, readAll } = createFolder({ 'real/trace.txt': 'former' })
    const { out } = await shell(
      'chmod 600 real/trace.txt; ln -s real/trace.txt t; faultline run saga --trace t >/dev/null; stat -c %a real/*',
    )
    expect([out, readAll()]).toEqual(['600\n', { 'real/trace.txt': expect.stringMatching(/^\{/) }])
  })

  test.runIf(process.getuid?.() === 0)('a file and its kept copy keep their owner and group', async () => {
    const { shell } = createFolder({ ...FILES, 'm.csv': 'edited' })
    const { out } = await shell(
      `chown 1234:5678 m.csv; faultline verify subs ${ASSIGNED} --marks m.csv >/dev/null; stat -c '%n %u:%g' m.*`,
    )
    expect(out).toBe('m.csv 1234:5678\nm.former-1.csv 1234:5678\n')
  })

  test('a file that Windows will not replace may be open elsewhere, and gets no copy', async () => {
    const windows = `import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
fs.renameSync = () => { throw Object.assign(new Error(), { code: 'EPERM', syscall: 'rename' }) }
syncBuiltinESMExports()`
    const files = { ...FILES, 'm.csv': 'edited', 'windows.mjs': windows }
    const { shell, readAll } = createFolder(files)
    const result = await shell(`NODE_OPTIONS='--import ./windows.mjs' faultline verify subs ${ASSIGNED} --marks m.csv`)
    expect(result).toMatchObject({ code: 2, err: expect.stringContaining('may be open in another program') })
    expect(readAll()).toEqual(files)
  })

  test('pipes and devices are written to, and a redirection is not replaced', async () => {
    const { shell, readAll } = createFolder({ ...FILES, log: 'before\n' })
    const outputs = '--csv /dev/null --marks /dev/stdout --moodle >(cat >piped) >>log; wait $!'
    expect(await shell(`faultline verify class.csv --no-attachments ${ASSIGNED} ${outputs}`)).toMatchObject({ code: 0 })
    expect(readAll()).toEqual({
      ...FILES,
      log: expect.stringMatching(/^before\n.*Rows read: 2.*\nAnn,1\r\nBob,0\r\n$/s),
      piped: expect.stringContaining('Participant 1,Ann,20,'),
    })
  })

  test('files are written even if nobody reads the output', async () => {
    const { shell, readAll } = createFolder({
      'a.txt': `Ann ${LINK}\nBob ${LINK.replace('&end', '&until=4min&end')} 0123456789abcdef`,
    })
    expect(await shell(`faultline verify a.txt ${ASSIGNED} --marks m.csv 2>&1 | true`)).toMatchObject({ code: 0 })
    expect(readAll()['m.csv']).toContain('Ann,1')
  })

  test.for([
    [`faultline verify subs ${ASSIGNED} --marks subs/m.csv`, 'subs/m.csv', 'subs/m.former-#.csv'],
    ['faultline grade token-bucket programs --csv programs/m.csv', 'programs/m.csv', 'programs/m.former-#.csv'],
    ['record saga/half-done --script --to .', 'saga-half-done.en.script.txt', 'saga-half-done.en.script.former-#.txt'],
  ])(
    '“%s” keeps an edited file under a free name, and takes neither for an answer',
    async ([line = '', path = '', copy = '']) => {
      const [first, second] = [copy.replace('#', '1'), copy.replace('#', '2')]
      const { shell, readAll } = createFolder({ ...FILES, [path]: 'edited', [first]: 'edited earlier' })
      expect(await shell(line)).toMatchObject({ code: 0, err: expect.stringContaining(`${second}”.`) })
      const files = readAll()
      expect(files).toEqual({
        ...FILES,
        [path]: expect.not.stringMatching(/edited|\.csv/),
        [first]: 'edited earlier',
        [second]: 'edited',
      })
      await shell(line)
      expect(readAll()).toEqual(files)
    },
  )
})

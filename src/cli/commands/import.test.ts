import { basename } from 'node:path'
import { expect, test } from 'vitest'
import { simulate } from '../../api/simulate.ts'
import { runCommand } from '../testing.ts'

const fenced = (code: string) => `Some words:\n\`\`\`\n${code}\n\`\`\`\n`
const idsIn = (json: string) => JSON.parse(json).components.map(({ id }: { id: string }) => id)

const DESIGN = {
  faultlineDesign: 1,
  components: [
    { id: 'users', kind: 'client', rate: 1 },
    { id: 'api', kind: 'service' },
  ],
  connections: [{ from: 'users', to: 'api' }],
}
const YAML = `faultlineDesign: 1
components:
  - { id: users, kind: client, rate: 1 }
  - id: api
    kind: service
connections: [{ from: users, to: api }]`

const FILES = {
  'compose.yml': 'services:\n  api: { links: [db] }\n  db:\n  debug: { profiles: [dev] }',
  'README.md': fenced('graph LR\na') + fenced('graph LR\nb --> g[Grafana]'),
  'pod.yml': 'apiVersion: v1\nkind: Pod',
  'two.md': fenced(YAML) + fenced(YAML),
  'tabs.md': fenced(YAML.replace('  - {', '\t- {')),
  'unversioned.yml': YAML.replace(/.*/, ''),
}

test('import prints a design that runs, and says separately what it skipped and built', async () => {
  const { code, out, err } = await runCommand('import compose.yml', FILES)
  expect([code, idsIn(out)]).toEqual([0, ['users', 'api', 'db']])
  expect(err).toMatch(/^Skipped\n {2}debug: Started only with the profile dev.*--keep.*guesses/s)
  expect(err).toContain(
    '\n  api (service): for “read” and “write”, queries db (database)\nThe requests and calls are guesses',
  )
  expect((await runCommand('run - --until 1s', { '-': out })).code).toBe(0)
})

test.each([
  ['compose.yml', 'compose.override.yml'],
  ['shop/docker-compose.yaml', 'shop/docker-compose.override.yml'],
  ['docker-compose.yml', 'compose.override.yaml'],
])('beside %s, a note names %s and the command that merges them', async (path, override) => {
  const files = { [path]: FILES['compose.yml'] }
  const [alone, beside] = [
    await runCommand(['import', path], files),
    await runCommand(['import', path], { ...files, [override]: '' }),
  ]
  const [first, second] = [path, override].map((file) => basename(file))
  expect(beside).toMatchObject({ code: 0, out: alone.out })
  expect(beside.err).toContain(`Skipped\n  ${second}: This file was not read.`)
  expect(beside.err).toContain(`“docker compose -f ${first} -f ${second} config”`)
  expect(alone.err).not.toContain('override')
})

test.each(['-', 'merged.yml', 'compose.override.yml', 'shop/compose.yml'])(
  'Compose would not add compose.override.yml to “%s”, so no note names it',
  async (path) => {
    const files = { 'compose.override.yml': '', [path]: FILES['compose.yml'] }
    expect(await runCommand(['import', path], files)).toMatchObject({
      code: 0,
      err: expect.not.stringContaining('override'),
    })
  },
)

test('a flowchart can be chosen, and a skipped service kept', async () => {
  expect((await runCommand('import README.md', FILES)).err).toContain('has 2 flowcharts')
  const { out, err } = await runCommand('import README.md --flowchart 2 --keep Grafana', FILES)
  expect(idsIn(out)).toEqual(['users', 'b', 'grafana'])
  expect(err).not.toContain('Skipped')
})

test.each([
  ['YAML', `\uFEFF${YAML.replaceAll('\n', '\r\n')}`],
  ['YAML in Markdown', fenced('npm start') + fenced(YAML)],
  ['JSON in Markdown', fenced(JSON.stringify(DESIGN))],
])('the commands and the library read a design in %s', async (_, text) => {
  const { out, err } = await runCommand('import -', { '-': text })
  expect(JSON.parse(out)).toMatchObject(DESIGN)
  expect(err).toMatch(/api \(service\): calls nothing\n$/)
  expect((await runCommand('run - --until 1s', { '-': text })).code).toBe(0)
  expect((await simulate(text)).report.run.design).toMatchObject(DESIGN)
})

test.each([
  ['import', 'exactly one'],
  ['import compose.yml --keep debgu', 'Did you mean “debug”?'],
  ['import README.md --flowchart 3', 'from 1 to 2'],
  ['import pod.yml', 'Kubernetes'],
  ['run pod.yml', 'Kubernetes'],
  ['run compose.yml', 'import FILE'],
  ['run two.md', 'at lines 3, 12'],
  ['run tabs.md', 'line 5. Indent with spaces'],
  ['run unversioned.yml', 'version of its format'],
])('“%s” is refused', async (command, reason) => {
  expect(await runCommand(command, FILES)).toMatchObject({ code: 2, out: '', err: expect.stringContaining(reason) })
})

test.each([
  ['a design', 'import -', JSON.stringify({ ...DESIGN, connections: [] }), 'users'],
  ['an exported flowchart', 'import -', 'graph LR\nUsers:::faultline-client\nAPI:::faultline-service', 'Users'],
  ['a kept client', 'import - --keep Admin', 'graph LR\nUsers --> API\nAdmin[Admin user]', 'Admin user'],
])('%s that “run” would refuse is not imported', async (_, command, text, name) => {
  const err = expect.stringContaining(`“${name}” has no target`)
  expect(await runCommand(command, { '-': text })).toMatchObject({ code: 2, out: '', err })
})

import { expect, test } from 'vitest'
import { editImport, useImportSource } from './importSource.ts'

const SHOP = 'flowchart LR\n  A[Users] --> B[Shop]\n  B --> C[Stock]\n'

test.each([
  ['a keystroke', [SHOP.replace('Stock', 'Stocks')], 1],
  ['a line that is mistyped, then repaired', [SHOP.replace('flowchart', 'flowchar'), SHOP], 1],
  ['two lines that are joined', [SHOP.replace('\n  B', ' B')], 1],
  ['many more lines', [`${SHOP}B --> D\nB --> E\nB --> F\nB --> G\nB --> H`], 1],
  ['another file with the same ids', ['flowchart LR\n  A[Phone] --> B[Chat]\n  B --> C[Presence]\n'], 0],
  [
    'another file with the same arrows',
    [`${SHOP}A --> C\nC --> A\n`, 'flowchart LR\nA[Phone]\nC[Presence]\nA --> C\nC --> A\n'],
    0,
  ],
  ['an empty text', ['', SHOP], 0],
])('%s leaves the corrections that still apply', (_, texts, count) => {
  useImportSource.setState({ text: SHOP, kinds: new Map([['C', 'database']]), kept: ['C'] })
  for (const text of texts) editImport(text)
  const { text, kinds, kept } = useImportSource.getState()
  expect([text, kinds.size, kept.length]).toEqual([texts.at(-1), count, count])
})

const compose = (app: string, port: number, database: string) => `services:
  ${app}:
    build: .
    restart: always
    ports:
      - ${port}:${port}
    depends_on:
      - redis
  redis:
    image: redis:8
  db:
    image: ${database}
`
const STORE = compose('shop', 8080, 'postgres:17')

test.each([
  ['a keystroke in a service’s name', STORE.replace('shop', 'shops'), 1],
  ['another port and another database', compose('shop', 3000, 'mysql:9'), 1],
  ['one more service', `${STORE}  mailer:\n    build: ./mailer\n`, 1],
  ['another project with the same stores', compose('blog', 3000, 'postgres:17'), 0],
  [
    'another project with the same fields and names',
    'services:\n  shop:\n    build: ./api\n    ports:\n      - 80:80\n    depends_on:\n      - db\n  db:\n    image: mongo:8\n',
    0,
  ],
])('in a Compose file, %s leaves the corrections that still apply', (_, text, count) => {
  useImportSource.setState({ text: STORE, kinds: new Map([['db', 'cache']]), kept: ['db'] })
  editImport(text)
  const { kinds, kept } = useImportSource.getState()
  expect([kinds.size, kept.length]).toEqual([count, count])
})

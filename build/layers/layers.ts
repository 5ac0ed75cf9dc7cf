// What each folder of src/ may import. ARCHITECTURE.md describes the folders, in the same order.
//
// Paths start from src/, and stand for everything that begins with them. `*` stands for any part of a name.

export interface ImportRules {
  /** The packages that it may import, subpaths included. The default is none. */
  readonly packages?: readonly string[]
  /** Paths that it may not import, although they are not in a higher layer. */
  readonly avoids?: readonly string[]
  /** Exceptions to `avoids`. */
  readonly except?: readonly string[]
}

export interface Layer extends ImportRules {
  readonly path: string
}

/** A particular pattern, as opposed to the registry and the catalogue. */
const A_PATTERN = 'patterns/*/'
const PATTERN_CODE = [A_PATTERN, 'pattern-parts/']
const ANY = ['*']

/** From the lowest up. A layer imports only from itself and from the layers listed before it. */
export const LAYERS: readonly Layer[] = [
  { path: 'text/', packages: ['entities/escape'] },
  { path: 'sim/', packages: ['xstate', 'pure-rand'] },
  { path: 'pattern-api/', packages: ['xstate'] },
  { path: 'pattern-parts/', packages: ['xstate'] },
  { path: 'drawing/', packages: ['react', 'd3-*'], avoids: ['pattern-parts/'] },
  { path: 'drafts/', packages: ['xstate'], avoids: ['drawing/'] },
  { path: 'patterns/', packages: ['xstate'] },
  { path: 'templates/', packages: ['xstate'], avoids: ['patterns/'] },
  { path: 'exercises/' },
  { path: 'practice/', avoids: ['exercises/'] },
  {
    path: 'sandbox/',
    packages: ['quickjs-emscripten-core', '@jitl/quickjs-wasmfile-release-sync', '@lezer/javascript', 'sucrase'],
    avoids: [...PATTERN_CODE, 'exercises/*/'],
  },
  {
    path: 'designer/',
    packages: ['xstate', 'zod', 'yaml', '@dagrejs/dagre', 'd3-array', 'entities/decode'],
    avoids: [A_PATTERN, 'exercises/', 'sandbox/'],
  },
  { path: 'runs/', packages: ['d3-dsv'], avoids: [A_PATTERN] },
  { path: 'search/', avoids: [A_PATTERN] },
  { path: 'weakPoints/', avoids: [A_PATTERN, 'search/'] },
  { path: 'impact/', avoids: PATTERN_CODE },
  {
    path: 'marking/',
    packages: ['d3-dsv', '@zip.js/zip.js', 'htmlparser2', 'entities', 'zod'],
    avoids: PATTERN_CODE,
  },
  { path: 'api/', packages: ['node:vm'], avoids: PATTERN_CODE },
  { path: 'worker/', avoids: PATTERN_CODE },
  {
    path: 'view/',
    packages: ['react', 'react-dom', 'd3-*', '@dagrejs/dagre', 'svgpath'],
    avoids: ['patterns/', 'pattern-parts/', 'worker/'],
  },
  {
    path: 'cli/',
    packages: ['node:*', '@zip.js/zip.js', '@napi-rs/canvas'],
    avoids: [...PATTERN_CODE, 'worker/', 'view/'],
    except: ['view/picture/designImage.ts', 'view/picture/svgFile.ts'],
  },
  {
    path: 'session/',
    packages: ['zustand'],
    avoids: [A_PATTERN, 'worker/', 'view/', 'cli/'],
    except: ['worker/client.ts', 'worker/protocol.ts', 'view/frame.ts'],
  },
  { path: 'offline/', avoids: ANY, except: ['offline/'] },
  { path: 'app/ui/', packages: ANY },
  { path: 'app/display/', packages: ANY },
  { path: 'app/lab/', packages: ANY },
  { path: 'app/learn/', packages: ANY },
  { path: 'app/design/', packages: ANY },
  { path: 'app/teach/', packages: ANY },
  { path: 'app/shell/', packages: ANY },
  { path: 'app/main.tsx', packages: ANY },
]

/** Files whose rules differ from those of their layer. The first match applies. */
export const SPECIAL_FILES: readonly (ImportRules & { readonly files: RegExp })[] = [
  {
    files: /^pattern-api\/drawing\.ts$/,
    packages: ['react'],
    avoids: ['pattern-api/'],
    except: ['pattern-api/role.ts'],
  },
  { files: /^(patterns|templates)\/[^/]+\/picture\/.+\.tsx$/, packages: ['react', 'd3-*'] },
  { files: /^(patterns|templates)\/[^/]+\/picture\//, packages: ['d3-array'] },
]

// Builds and serves the page. Tests have their own configuration files, so that a build does not load the test tools.
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { readAddresses } from './build/addresses.ts'
import { copyCardsIntoCatalogue, groupByAudience } from './build/chunks.ts'
import { contentSecurityPolicy } from './build/contentSecurityPolicy.ts'
import { lesson } from './build/lesson.ts'
import { lessonPages } from './build/lessonPages/lessonPages.ts'
import { licences } from './build/licences.ts'
import { offline } from './build/offline.ts'
import { barePages } from './build/previews/barePages.ts'
import { previews } from './build/previews/previews.ts'
import { protocolSources } from './build/protocolSources.ts'
import { sourceStamp } from './build/sourceStamp.ts'
import { withoutDrafts } from './build/withoutDrafts.ts'
import { workerEntry } from './build/workerEntry.ts'

const { site, repository } = readAddresses()

export default defineConfig({
  base: './', // Relative URLs work from any folder of any static host.
  appType: 'mpa', // Routes are in the hash, so an unknown path should be a 404.
  // React Flow imports a polyfill for React 18, which comes without its licence text. React 19 has the real thing.
  resolve: { alias: { 'react-compiler-runtime': 'react/compiler-runtime' } },
  define: {
    'import.meta.env.SITE_ADDRESS': JSON.stringify(site ?? ''),
    'import.meta.env.REPOSITORY_ADDRESS': JSON.stringify(repository ?? ''),
  },
  plugins: [
    react(),
    workerEntry(),
    { ...withoutDrafts(), apply: 'build' },
    copyCardsIntoCatalogue(),
    lesson(),
    protocolSources(),
    lessonPages(site),
    site === null ? barePages() : previews(site),
    contentSecurityPolicy(),
    licences(),
    offline(),
    sourceStamp(),
  ],
  build: {
    target: ['chrome114', 'edge114', 'firefox126', 'safari17', 'ios17'],
    modulePreload: { polyfill: false }, // Every target browser supports it.
    rolldownOptions: { output: { codeSplitting: { groups: [groupByAudience()] } } },
    // tests/e2e/loading/bundleSize.spec.ts limits the compressed size of the initial download.
    chunkSizeWarningLimit: 1000,
  },
})

// The page behind a shared link. A crawler reads its tags, and a browser goes on to the app with the link's fragment.
import { element, openTag } from '../../src/text/xmlMarkup.ts'
import { inlineScriptHashes } from '../contentSecurityPolicy.ts'
import { type Preview, printPreviewTags } from './previewTags.ts'
import { previewTexts } from './texts.ts'

/** Leads from any of these pages to the site's folder. */
const ROOT = '../../../'

/** `replace` keeps this page out of the history. A link that lost its fragment opens what it previews. */
function printScript(defaultHash: string): string {
  return `<script>location.replace('${ROOT}'+location.search+(location.hash||${defaultHash}))</script>`
}

const SCRIPT = printScript('document.links[0].hash')
const POLICY = `default-src 'none'; script-src ${inlineScriptHashes(SCRIPT)}; base-uri 'none'; form-action 'none'`

/** The page has no canonical address and no `og:url`, because a site could link to that instead, without the run. */
export function printForwardingPage(preview: Preview, hash: string, image: string): string {
  const { language, title, summary } = preview
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
${element('title', {}, `${title} · Faultline`)}
${openTag('meta', { name: 'description', content: summary })}
<meta property="og:type" content="website">
${printPreviewTags(preview, image).join('\n')}
</head>
<body>
<p>${element('a', { href: ROOT + hash }, previewTexts[language].open)}</p>
${SCRIPT}
</body>
</html>
`
}

/** The same without a preview. There are hundreds of them, and the site's zip has little room, so it has nothing else. */
export function printBareForwardingPage(hash: string): string {
  return `<!doctype html>${printScript(JSON.stringify(hash))}\n`
}

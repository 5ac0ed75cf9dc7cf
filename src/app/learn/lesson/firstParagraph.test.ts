import { expect, test } from 'vitest'
import { firstParagraphOf } from './firstParagraph.ts'

const LESSON = `<h1>Quorums</h1>
<p>An introduction.</p>
<h2 id="the-rule">The rule</h2>
<p>A <strong>quorum</strong> needs <code>R + W &gt; N</code>,
<a href="try:stale&amp;end">R&amp;W</a>.</p>
<p>A second paragraph.</p>
<h2 id="variants">Variants</h2>
<h3 id="sloppy">Sloppy</h3>
<p>Any node will do.</p>
<h2 id="a-figure">A figure</h2>
<p><img src="figure:stale" alt="A stale read"></p>
<p>It shows a stale read.</p>
<h2 id="in-short">In short</h2>
<ul>
<li><p>A point.</p></li>
</ul>
`

test.each([
  ['the-rule', 'A quorum needs R + W > N, R&W.'],
  ['sloppy', 'Any node will do.'],
  ['variants', ''],
  ['a-figure', ''],
  ['in-short', ''],
  ['unknown', ''],
])('the section %s opens with “%s”', (section, paragraph) => {
  expect(firstParagraphOf(LESSON, section)).toBe(paragraph)
})

// Renders each user manual of docs/user as a static page, /help/NAME.html. The pages have no
// script and no inline style, so the program serves them under the policy of its other pages.
import { existsSync, readFileSync } from 'node:fs'
import { basename, posix } from 'node:path'
import GithubSlugger from 'github-slugger'
import { Marked, type RendererObject, type Token } from 'marked'
import type { Plugin } from 'vite'

const MANUALS = {
  officer: '经办人员',
  loans: '贷款记录',
  notices: '催收和通知',
  securities: '当事人和担保',
  due: '宣布提前到期',
  filing: '窗口或在线立案',
  trial: '审理和上诉',
  settlement: '和解和调解',
  judgments: '判决和回款',
  'judgment-exceptions': '判决后的特殊情形',
  property: '财产和拍卖',
  'case-import': '导入贷款和案件',
  'loan-import': '贷款表和扫描件',
  books: '按账面余额起诉',
  lists: '排序和合计',
  memos: '备注和提醒',
  'personal-data': '客户信息',
  reviewer: '复核人员',
  reports: '报表与诉讼费',
  privacy: '授权和个人信息',
  robots: 'RPA 机器人',
  callers: '接入方',
  court: '立案人员',
  judge: '法官',
  accounts: '账号',
  auditor: '审计与检查',
  procedures: '工单',
  borrower: '借款人',
  defendant: '被告',
  verify: '核验证书',
}
type Manual = keyof typeof MANUALS
/** Their readers are not staff, so their menu leaves out the other manuals. */
const PUBLIC: Manual[] = ['borrower', 'defendant', 'verify']

/** Adds a file to the build and returns its address. */
type AddAsset = (name: string, content: Buffer | string) => string
interface Heading {
  depth: number
  id: string
  html: string
}

const inProject = (path: string) => new URL(`../../${path}`, import.meta.url)
const read = (path: string) => readFileSync(inProject(path), 'utf8')
const resolve = (href: string) => posix.join('docs/user', href)
const escape = (text: string) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)

/** A browser would show the line break after Chinese punctuation as a space. */
const joinLines = (token: Token) => {
  if (token.type === 'text') token.text = token.text.replace(/([。，；：、])\n/g, '$1')
}

const renderLink = (href: string, html: string) => {
  const [file = '', anchor] = href.split('#')
  const manual = file.replace(/\.md$/, '')
  if (file === '') return `<a href="${escape(href)}">${html}</a>`
  if (manual in MANUALS)
    return `<a href="${manual}.html${anchor ? `#${escape(anchor)}` : ''}">${html}</a>`
  // The program serves no other documentation, so the reader gets the name of the file.
  return `${html}（随程序安装的文档 <code>${escape(posix.relative('docs', resolve(file)))}</code>）`
}

/** The size reserves the picture's place, so that an anchor stays in view while pictures load. */
const renderPicture = (href: string, text: string, addAsset: AddAsset) => {
  const path = inProject(resolve(href))
  // `make screenshots` needs a built program before it can take a new picture.
  if (!existsSync(path)) return escape(text)
  const png = readFileSync(path)
  const address = addAsset(basename(href), png)
  const size = `width="${png.readUInt32BE(16)}" height="${png.readUInt32BE(20)}"`
  return `<a href="${address}"><img src="${address}" alt="${escape(text)}" ${size}></a>`
}

const renderManual = (manual: Manual, addAsset: AddAsset) => {
  const slugger = new GithubSlugger() // the anchors are those that the Markdown file has on GitHub
  const headings: Heading[] = []
  const renderer: RendererObject = {
    heading({ tokens, depth, text }) {
      const heading = { depth, id: slugger.slug(text), html: this.parser.parseInline(tokens) }
      headings.push(heading)
      return `<h${depth} id="${heading.id}">${heading.html}</h${depth}>\n`
    },
    link({ href, tokens }) {
      return renderLink(href, this.parser.parseInline(tokens))
    },
    image: ({ href, text }) => renderPicture(href, text, addAsset),
  }
  const marked = new Marked({ renderer, walkTokens: joinLines })
  return { headings, html: marked.parse(read(`docs/user/${manual}.md`), { async: false }) }
}

const renderPage = (manual: Manual, style: string, addAsset: AddAsset) => {
  const { headings, html } = renderManual(manual, addAsset)
  const listed = PUBLIC.includes(manual) ? PUBLIC : (Object.keys(MANUALS) as Manual[])
  const menu = listed.map(
    (name) =>
      `<a href="${name}.html"${name === manual ? ' aria-current="page"' : ''}>${MANUALS[name]}</a>`,
  )
  const contents = headings
    .filter(({ depth }) => depth === 2)
    .map(({ id, html }) => `<a href="#${id}">${html}</a>`)
  return `<!doctype html>
<html lang="zh-CN">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>固证 · ${headings[0]?.html}</title>
<link rel="icon" href="/seal.svg">
<link rel="stylesheet" href="${style}">
</head>
<body>
<header class="no-print"><b>固证帮助</b><nav aria-label="手册">${menu.join('')}</nav></header>
<nav class="contents no-print" aria-label="目录">${contents.join('')}</nav>
<main>
${html}</main>
</body>
</html>
`
}

export const helpPages = (): Plugin => ({
  name: 'help-pages',
  apply: 'build',
  generateBundle() {
    const addAsset: AddAsset = (name, source) =>
      `/${this.getFileName(this.emitFile({ type: 'asset', name, source }))}`
    const sheets = ['web/src/common/tokens.css', 'web/src/help/help.css']
    const style = addAsset('help.css', sheets.map(read).join('\n'))
    for (const manual of Object.keys(MANUALS) as Manual[])
      this.emitFile({
        type: 'asset',
        fileName: `help/${manual}.html`,
        source: renderPage(manual, style, addAsset),
      })
  },
})

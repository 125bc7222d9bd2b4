// Finds text that is meant for programs but has reached a screen, and case numbers that are cut off.
//
// A page marks what it shows on purpose with <code> or translate="no": a fingerprint, a login name,
// a command, or text that a user supplied. Such elements are skipped, as are the keys in <kbd>.
import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'
import { layoutFindingsOn } from './screen_layout.js'

/** A finding fails the test. If GUZHENG_SCREEN_TEXT names a file, each finding is appended to it as
 * one line of JSON instead. */
const MODE = process.env.GUZHENG_SCREEN_TEXT ?? 'fail'

const typed = []
/** Names the English words that a script's own users type, such as their names, their references
 * and the names of their files. A page quotes those inside its sentences. */
export const typedByUsers = (...words) => void typed.push(...words)

/** Runs in the page. Returns each text with its element, and with the heading of its cell. */
const readScreen = () => {
  const MARKED = 'code, kbd, [translate=no], script, style, noscript, textarea'
  const CASE_NUMBER = /[（(]\d{4}[）)]\p{Script=Han}\d*\p{Script=Han}{1,4}\d+号/u
  const placeOf = (element) =>
    [element.parentElement, element]
      .map((at) => [at.localName, ...[...at.classList].slice(0, 2)].join('.'))
      .join(' > ')
  // The options of a closed list are one click away, so they count as shown.
  const isShown = (element) =>
    element.getClientRects().length > 0 || element.closest('option, [role=option], details')
  const headingOf = (element) => {
    const cell = element.closest('td, dd')
    if (cell?.localName !== 'td') return cell?.previousElementSibling?.textContent
    return cell.closest('table').tHead?.rows[0]?.cells[cell.cellIndex]?.textContent
  }
  const hasCutCaseNumber = (node) => {
    const number = CASE_NUMBER.exec(node.data)
    if (!number) return false
    const range = document.createRange()
    range.setStart(node, number.index)
    range.setEnd(node, number.index + number[0].length)
    const { right } = range.getBoundingClientRect()
    for (let at = node.parentElement; at; at = at.parentElement) {
      const style = getComputedStyle(at)
      if (style.textOverflow !== 'ellipsis' || at.scrollWidth <= at.clientWidth) continue
      if (right > at.getBoundingClientRect().right - parseFloat(style.paddingRight)) return true
    }
    return false
  }

  const texts = [{ text: document.title, place: 'title' }]
  for (const element of document.body.querySelectorAll('*')) {
    if (element.closest(MARKED) || !isShown(element)) continue
    const place = placeOf(element)
    for (const name of ['title', 'aria-label', 'placeholder', 'alt', 'label'])
      if (element.getAttribute(name))
        texts.push({ text: element.getAttribute(name), place: `${place}[${name}]` })
    for (const node of element.childNodes)
      if (node.nodeType === Node.TEXT_NODE && node.data.trim())
        texts.push({
          text: node.data.trim(),
          place,
          heading: headingOf(element),
          isCut: hasCutCaseNumber(node),
        })
  }
  return { texts, isChinese: !document.documentElement.lang.startsWith('en') }
}

/** Web and mail addresses, public keys, a unit, a file's type after a Chinese name, and markup, which only
 * users type. */
const HARMLESS =
  /https?:\/\/[!-~]+|[a-z.]+\.(org|gov|com)\.cn|\d dpi|[\w.-]+\+[\da-f]{8}[\w+/=…]*|[\w.-]+@[\w.-]+|(?<![\w.-])\.[a-z]\w+|<\/?[a-z][^<>]*>/g
const WORD = /[A-Za-z0-9][\w+/=.-]*[\w=]/g
/** The first rule that fits a word names its kind. */
const WORD_RULES = [
  ['missing value', /^(undefined|null|NaN|Infinity)$/],
  [
    'file name',
    /^(?!\d+\.).*\w\.(jsonl?|ya?ml|txt|csv|xlsx?|docx?|pdf|png|jpe?g|zip|gzcert|tbl|bin)$/,
  ],
  ['identifier', /^(?=.*\d)(?=.*[a-f])[\da-f-]{8,}$|^(?=.*[A-F])[\dA-F]{32,}$/],
  ['identifier', /^(?=.*[a-z].*[a-z])(?=.*[A-Z].*[A-Z])(?=.*[a-z\d][A-Z].*[a-z\d][A-Z]).{16,}$/],
  ['code', /[A-Za-z]_[A-Za-z]|^[a-z]{2,}\.[a-z]{2,}|^[a-z]{2,}[A-Z][a-z]/],
  // A word with a digit or a prefix such as HT- is a number that its issuer chose.
  ['English word', /^(?!.*\d|[A-Z]{2}-)(.*[/.=-])?[a-z]{3,}($|[/.=-])/],
]
const TEXT_RULES = [
  ['missing value', /\[object \w+\]|Invalid Date/],
  // The reference of a suit that staff entered by hand has six random characters.
  ['identifier', /窗口[\w-]{6}-\d+/],
  ['JSON', /[{[]\s*"[^"]*"\s*[:,\]]|"\w+":/],
  ['fen', /(?<![\d.,:])\d{3,} ?分(?![钟行之期])|(?<![\d.,])\d{5,} ?元|^[-−]\d{4,}$/],
  [
    'short citation',
    /(民诉法|民法典|解释|规定|办法|纪要|登记立案)\d+(?![\d,.]*\s?[年月日号件份笔项元%])/,
  ],
]
const FINGERPRINT_HEADING = /指纹|摘要|SM3/
const MONEY_HEADING = /（元）|金额|余额|欠款|本金|利息|准备金/

/** Returns the findings in one text as [kind, the offending part]. */
export const findingsIn = ({ text, heading = '', isCut = false }, isChinese = true) => {
  if (FINGERPRINT_HEADING.test(heading) && /^[\da-f]{64}$/.test(text)) return []
  const found = TEXT_RULES.flatMap(([kind, rule]) => {
    const [part] = rule.exec(text) ?? []
    return part ? [[kind, part]] : []
  })
  if (MONEY_HEADING.test(heading) && /^\d{3,}$/.test(text)) found.push(['fen', text])
  if (isCut) found.push(['cut case number', text])
  for (const word of text.replace(HARMLESS, ' ').match(WORD) ?? []) {
    if (typed.some((own) => word.includes(own))) continue
    const [kind] = WORD_RULES.find(([, rule]) => rule.test(word)) ?? []
    if (kind && (isChinese || kind !== 'English word')) found.push([kind, word])
  }
  return found
}

export const findingsOn = async (page) => {
  const { texts, isChinese } = await page.evaluate(readScreen)
  return texts.flatMap((one) =>
    findingsIn(one, isChinese).map(([kind, part]) => ({
      kind,
      part,
      place: one.place,
      text: one.text.slice(0, 200),
    })),
  )
}

export const checkScreenText = async (page, name, mode = MODE) => {
  const found = [...(await findingsOn(page)), ...(await layoutFindingsOn(page))]
  if (mode === 'fail')
    return assert.deepEqual(found, [], `${name}: text that is not for people, or hard to read`)
  const path = new URL(page.url()).pathname
  const lines = found.map((one) => `${JSON.stringify({ page: name, path, ...one })}\n`)
  if (lines.length) appendFileSync(mode, [...new Set(lines)].join(''))
}

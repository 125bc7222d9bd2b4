// The check for codes, identifiers and fen on a screen finds each kind, and accepts ordinary text.
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { after, before, test } from 'node:test'
import { openPlainBrowser } from './browser.js'
import { layoutFindingsOn } from './screen_layout.js'
import { checkScreenText, findingsIn, findingsOn, typedByUsers } from './screen_text.js'

let browser, page
before(async () => {
  browser = await openPlainBrowser()
  page = await browser.newPage()
})
after(() => browser.close())

const partsOn = async (html, lang = 'zh-CN') => {
  await page.setContent(`<html lang="${lang}"><body>${html}</body></html>`)
  return (await findingsOn(page)).map(({ part }) => part)
}

test('each kind is found', () => {
  for (const [text, kind] of [
    ['新业务已暂停 (new_business_stopped)', 'code'],
    ['失败：GZ_MALFORMED', 'code'],
    ['种类 loan.repayment', 'code'],
    ['缺少 contractNo', 'code'],
    ['对象：fund', 'English word'],
    ['content.json', 'file name'],
    ['批次 7Ij0Jx0qB80HN7_Aiik-aw', 'identifier'],
    ['3fa85f64-5717-4562-b3fc-2c963f66afa6', 'identifier'],
    ['摘要 9f30291ac003…', 'identifier'],
    ['{"金额": 1}', 'JSON'],
    ['还有 NaN 天', 'missing value'],
    ['undefined起草', 'missing value'],
    ['[object Object]', 'missing value'],
    ['-30000', 'fen'],
    ['补偿 30000 分', 'fen'],
    ['欠款 10440006 元', 'fen'],
    ['登记立案7', 'short citation'],
    ['依据：民诉解释481, 517', 'short citation'],
  ])
    assert.equal(findingsIn({ text })[0]?.[0], kind, text)
})

test('ordinary text is accepted', () => {
  for (const text of [
    '（2026）鲁9922民初12号',
    '合同 HT-2025-000123，证件 37010219900101123X，91370100MA3C8K2E5F',
    '导出 Excel、Word 或 PDF，至多 200 MB；RPA 机器人；SM3；iOS 13',
    '欠款 1,002,000.00 元，−300.00 元，每件 50 元',
    '9 时 30 分开庭，120 分钟，2026-12-30 09:30',
    '网站 cfp.pcac.org.cn',
    '起诉状.pdf，被告一证据1.jpg，可选 .xlsx 文件',
    '访问 https://court.example/party 或写信至 help@bank.example',
    '《中华人民共和国民事诉讼法》第二百五十条；登记立案3件',
  ])
    assert.deepEqual(findingsIn({ text }), [], text)
})

test('a word that a user typed is accepted, and its neighbour is not', () => {
  typedByUsers('zhangsan')
  assert.deepEqual(findingsIn({ text: 'zhangsan 登记 fund_low' }), [['code', 'fund_low']])
})

test('texts, options, titles and labels are read; hidden and marked ones are not', async () => {
  const shown = `<p title="in_title">in_text</p><select><option>in_option</option></select>
    <input aria-label="in_label" placeholder="in_hint" value="typed_text">`
  assert.deepEqual(await partsOn(shown), [
    'in_title',
    'in_text',
    'in_option',
    'in_label',
    'in_hint',
  ])
  const skipped = `<p hidden>a_b</p><code>a_b</code><p translate="no"><b title="a_b">a_b</b></p>`
  assert.deepEqual(await partsOn(skipped), [])
})

test('an English page may have words, but no codes', async () =>
  assert.deepEqual(await partsOn('<p>The proof is bad_proof.</p>', 'en'), ['bad_proof']))

test('a whole number under a heading for money is taken for fen', async () => {
  const html = `<table><thead><tr><th>件数<th>欠款（元）</thead><tr><td>1200<td>30000</table>
    <dl><dt>余额<dd>4500<dt>本金<dd>45.00</dl>`
  assert.deepEqual(await partsOn(html), ['30000', '4500'])
})

test('a case number may not be cut, but the text after it may', async () => {
  const text = '（2026）鲁9922民初12号，记录有变更，请重新核对后办理'
  const style = 'font-size:13px;overflow:hidden;white-space:nowrap;text-overflow:ellipsis'
  const inWidth = (px) => partsOn(`<p style="${style};width:${px}px">${text}</p>`)
  assert.deepEqual(await inWidth(100), [text])
  assert.deepEqual(await inWidth(220), [])
})

test('overprinted and cut text and a table out of its frame are found', async () => {
  const event = (column) => `<p style="display:grid;grid-template-columns:${column} 1fr">
    <time style="white-space:nowrap">12月30日 10:00</time><span>提出还款方案</span></p>`
  const name = (px) =>
    `<p style="width:${px}px;overflow:hidden;white-space:nowrap">白鹭县吉祥水果店</p>`
  const table = (wrap) => `<section style="width:160px"><table style="white-space:${wrap}">
    <tr><td>白鹭县吉祥水果店</table></section>`
  for (const [html, ...kinds] of [
    [event('104px'), 'overprinted text'],
    [event('auto')],
    [name(70), 'cut text'],
    [name(140)],
    [table('nowrap'), 'table out of its frame'],
    [table('normal')],
    ['<p style="position:fixed;margin:0">浮层</p>正文<details>收起的内容</details><p>下文</p>'],
  ]) {
    await page.setContent(`<!doctype html><body style="font-size:13px">${html}`)
    const before = await page.content()
    assert.deepEqual(
      (await layoutFindingsOn(page)).map(({ kind }) => kind),
      kinds,
      html,
    )
    assert.equal(await page.content(), before)
  }
})

test('a finding fails the test or goes to a file', async (t) => {
  const folder = mkdtempSync(`${tmpdir()}/screen-text-`)
  t.after(() => rmSync(folder, { recursive: true }))
  await partsOn('<p>fund_low</p>')
  await assert.rejects(checkScreenText(page, 'alarms', 'fail'), /not for people/)
  await checkScreenText(page, 'alarms', `${folder}/found`)
  assert.equal(JSON.parse(readFileSync(`${folder}/found`, 'utf8')).part, 'fund_low')
})

// The shop owner's part of tests/web/test_borrower.py, at 360 px and in large type.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { checkPhone, download, sees, tap } from '../party.js'
import { reloadUntil } from '../wait.js'
import { BANK, FOLDER, closeBrowser, openBrowser, openPage, signInPhone } from '../world.js'

const story = JSON.parse(process.env.STORY)
const SLIP = `${FOLDER}/slip.jpg`
const FIRST_SCREEN_MAX = 120 * 1024
/** One wait covers the verification of all his records. */
const CHECK_ALL_MS = 120_000
const fenIn = (text) => text.match(/[\d,]+\.\d\d/g).map((sum) => Number(sum.replace(/\D/g, '')))
const total = (numbers) => numbers.reduce((sum, n) => sum + n)
const look = async (phone, name) => {
  await checkPhone(phone, `borrower-${name}`)
  await phone.setViewportSize({ width: 360, height: 844 })
}

const checkRecords = async (phone) => {
  await tap(phone, '全部记录')
  await tap(phone, '核对全部记录')
  await sees(phone, /\d\d 条记录，存证以后都没有改过/)
  await phone.locator('summary').first().click()
  await look(phone, 'records')
  await tap(phone, '返回')
  await tap(phone, '打开合同，保存证书')
  await sees(phone, '存证的内容')
  await look(phone, 'record')
  await phone.route('**/files/1', (route) => route.fulfill({ path: SLIP }))
  await phone.reload()
  await sees(phone, '和存证时不一样')
  assert.doesNotMatch(
    await phone.innerText('body'),
    /存证以后没有改过/,
    'never says 「存证以后没有改过」: of a swapped file',
  )
  await phone.unroute('**/files/1')
  await tap(phone, '返回')
}

const march = async (phone) => {
  const sizes = await phone.evaluate(() =>
    performance.getEntries().flatMap((entry) => entry.encodedBodySize ?? []),
  )
  console.log(`first screen: ${total(sizes)} bytes`)
  assert.ok(total(sizes) > 30_000 && total(sizes) < FIRST_SCREEN_MAX)
  assert.deepEqual(fenIn(await phone.innerText('#first h2')), [story.due])
  await look(phone, 'home')
  await tap(phone, '查看贷款详情')
  await sees(phone, /下一次：3月21日/)
  assert.deepEqual(fenIn(await phone.innerText('#first h2')), [story.due])
  await look(phone, 'loan')
  await checkRecords(phone)

  await tap(phone, '留存我的证据')
  const heic = { name: 'IMG.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('\0\0\0 ftypheic') }
  await phone.setInputFiles('[type=file]', heic)
  await sees(phone, '截一张图再留')
  assert.doesNotMatch(
    await phone.innerText('body'),
    /已经留好了/,
    'never says 「已经留好了」: of a refused file',
  )
  await phone.setInputFiles('[type=file]', SLIP)
  await phone.getByLabel('起个名字').fill('交现金的收据')
  await look(phone, 'keep')
  await phone.getByRole('button', { name: '锁好并留存' }).dblclick()
  await sees(phone, '已经留好了')
  await tap(phone, /2026年3月19日留存/)
  await sees(phone, '2026年3月19日存证')
  writeFileSync(`${FOLDER}/march.gzcert`, await download(phone, '保存证书'))
}

const october = async (phone) => {
  await tap(phone, /逾期 \d+ 天/)
  await phone.locator('#owed').waitFor() // The home page also says what is due today.
  await sees(phone, '今天要还')
  const [owed] = fenIn(await phone.innerText('#first h2'))
  assert.ok(Math.abs(owed - story.due) < 10, `${owed} fen; the generator's books say ${story.due}`)
  assert.equal(total(fenIn((await phone.locator('#owed b').allInnerTexts()).join(' '))), owed)
  await sees(phone, '95533')
  await look(phone, 'overdue')

  await tap(phone, '查看诉讼详情')
  await sees(phone, '这笔钱是怎么算的')
  const penalty = await phone.locator('.parts li', { hasText: '（罚息）' }).innerText()
  const [sum, daily, product, earlier] = fenIn(penalty)
  assert.equal(daily * penalty.match(/(\d+)\s天是/)[1], product, penalty)
  assert.equal(product + earlier, sum, penalty)
  assert.equal(fenIn(await phone.innerText('#owed .all'))[0], owed, 'one sum on both pages')
  await look(phone, 'suit')

  await tap(phone, '到法院的页面答复和交证据')
  await phone.getByLabel('身份证号码').fill(story.shop)
  await phone.getByLabel('访问码').fill(story.code)
  await tap(phone, '查看案件')
  await tap(phone, '交我的证据')
  await phone.getByRole('radio', { name: /交现金的收据.*2026年3月19日/ }).check()
  await phone.getByLabel('它证明什么').fill('3月交给客户经理 5,000 元')
  await look(phone, 'hand-in')
  await tap(phone, '送到法院')
  await sees(phone, '法院收到了')
  await reloadUntil(phone, phone.getByText(/2026年3月19日留存的/))
  assert.ok((await download(phone, '打开交的文件')).equals(readFileSync(SLIP)))
  writeFileSync(`${FOLDER}/october.gzcert`, await download(phone, '保存留存时的证书'))
}

const refuseWhatTheCourtRefuses = async (phone) => {
  await phone.goto(`${BANK}/phone/loans/${story.loan}/keep`)
  const verdicts = []
  for (const [name] of story.samples) {
    await phone.setInputFiles('[type=file]:enabled', `${FOLDER}/${name}`)
    await phone.waitForFunction(() => document.querySelector('[type=file]').value === '')
    const [sentence = ''] = await phone.getByRole('alert').allInnerTexts()
    assert.equal(await phone.getByRole('button', { name: '锁好并留存' }).count(), sentence ? 0 : 1)
    verdicts.push([name, sentence])
  }
  assert.deepEqual(verdicts, story.samples)
  await look(phone, 'keep-refused')
}

/** Earlier releases kept such files. */
const keepUnchecked = async (phone, file) => {
  const body = 'export const whyFileCannotOpen = async () => ""'
  await phone.route('**/file-check-*.js', (r) =>
    r.fulfill({ contentType: 'text/javascript', body }),
  )
  await phone.reload()
  await phone.setInputFiles('[type=file]', file)
  await tap(phone, '锁好并留存')
  await sees(phone, '已经留好了')
}

const complainAcrossReloads = async (phone, cutOff) => {
  const words = phone.locator('textarea')
  const stored = () => phone.evaluate(() => JSON.stringify(sessionStorage))
  await phone.goto(`${BANK}/phone/grievances`)
  await words.fill('现金没有入账')
  await phone.reload()
  await phone.waitForFunction(() => document.querySelector('textarea')?.value === '现金没有入账')
  await phone.setInputFiles('[type=file]', cutOff)
  await tap(phone, '提交投诉')
  await sees(phone, '文件不完整')
  await look(phone, 'complaint-refused')
  await phone.setInputFiles('[type=file]', SLIP)
  await phone.getByRole('alert').waitFor({ state: 'detached' })
  await tap(phone, '取消')
  assert.doesNotMatch(await stored(), /现金/, 'what he cancels is forgotten')

  await tap(phone, '提交投诉')
  await words.fill('现金没有入账')
  assert.match(await stored(), /现金/)
  const another = { id_number: story.guarantor, password: story.password }
  await phone.request.post(new URL('/phone/api/session', phone.url()).href, { data: another })
  await phone.reload()
  await words.waitFor()
  await phone.waitForFunction(() => !JSON.stringify(sessionStorage).includes('现金'))
  assert.equal(await words.inputValue(), '', 'another person on this phone sees nothing')
}

const files = async (phone) => {
  await refuseWhatTheCourtRefuses(phone)
  await keepUnchecked(phone, `${FOLDER}/half a PDF`)
  await complainAcrossReloads(phone, `${FOLDER}/half a JPEG`)
}

test(story.scene, async (t) => {
  const browser = await openBrowser()
  t.after(() => closeBrowser(browser))
  const phone = await openPage(browser, `${BANK}/phone`, 360)
  phone.setDefaultTimeout(CHECK_ALL_MS)
  await tap(phone, '大字')
  await phone.getByLabel('显示我输入的字').check()
  assert.equal(await phone.getAttribute('[name=password]', 'type'), 'text')
  await look(phone, 'sign-in')
  await signInPhone(phone, story.number, story.password)
  await phone.locator('#first').waitFor()
  await { march, october, files }[story.scene](phone)
})

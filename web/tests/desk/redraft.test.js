// One changed setting outdates every draft, and one click drafts them all again.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees } from '../party.js'
import { reloadUntil, until } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { fill } from '../forms.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))
const enter = async (name, path) => {
  const page = await openPage(browser, BANK + path)
  await signIn(page, name)
  await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor()
  return page
}
const yu = await enter('yu', '/suits?view=loans&stage=loan_ready')
const feng = await enter('feng', '/settings')
const readQueue = async () => {
  const { close, usual } = await (await feng.request.get(`${BANK}/api/reviews`)).json()
  return [...close.rows, ...usual.rows]
}

test('outdated drafts are drafted again as one batch', async () => {
  await yu.getByLabel('全选当前列出的可起草的贷款').check()
  await yu.getByRole('button', { name: '生成起诉材料' }).click()
  await sees(yu, /^已生成 \d+ 件/)
  const n = await yu.getByRole('list', { name: '各件结果' }).getByRole('link').count()
  assert.ok(n > 3, `${n} drafts`)
  await until(async () => (await readQueue()).length === n)

  await feng
    .getByRole('button', { name: /^青棠支行/ })
    .first()
    .click()
  await feng.getByRole('button', { name: '修改负责人' }).click()
  await fill(feng, { 负责人电话: '15410000099', 适用范围: '本行所有支行', 修改原因: '更换电话' })
  await until(async () => !(await readQueue()).length, 'the drafts to be outdated')
  await yu.goto(`${BANK}/suits?view=filing`)
  await reloadUntil(yu, yu.getByText('不能复核和提交').nth(n - 1))
  await yu.getByLabel('全选当前列出的案件').check()
  await checkPage(yu, 'redraft')

  // The reviewer's page keeps reading the queue, so he gets the new drafts one by one.
  let arrived = 0
  await yu.route('**/api/suits/*/draft', async (route) => {
    await until(async () => (await readQueue()).length === arrived)
    arrived++
    await route.continue()
  })
  await yu.getByRole('button', { name: '重新起草' }).click()
  await sees(yu, `已重新起草 ${n} 件`)
  await until(async () => (await readQueue()).length === n)
  const drafts = await readQueue()
  assert.deepEqual([...new Set(drafts.map(({ version }) => version))], [2])
  assert.deepEqual(
    drafts.filter(({ marks }) => marks.includes('greatest')).map(({ total }) => Number(total)),
    [Math.max(...drafts.map(({ total }) => Number(total)))],
  )
  assert.ok(drafts.some(({ marks }) => marks.includes('chance')))
})

// The browser's part of tests/web/test_foreign_parties.py, in whose case 陈志豪 has a travel permit.
import { after, before, test } from 'node:test'
import { fillService } from './forms.js'
import { sees } from './party.js'
import { COURT, checkPage, closeBrowser, openBrowser, openPage, signIn } from './world.js'
import { typedByUsers } from './screen_text.js'

typedByUsers('clerk')

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

test('the form for service asks for the domicile, and the answer is entered with it', async () => {
  const page = await openPage(browser, `${COURT}/cases/ccb.sd/S`)
  await signIn(page, 'clerk', process.env.PASSWORD)
  const row = page.getByRole('table', { name: '送达' }).getByRole('row', { name: /陈志豪/ })
  await row.getByText('住所待确认').waitFor()
  await row.getByRole('button', { name: '登记送达' }).click()
  await fillService(page)
  await sees(page, '陈志豪在内地有无住所？')
  await page.getByRole('radio', { name: /^没有/ }).check()
  await checkPage(page, 'court-domicile')
  await page.getByRole('button', { name: '登记', exact: true }).click()
  await row.getByText('在内地没有住所').waitFor()
  await row.getByText(/\d+月\d+日/).waitFor()
})

// A person's hand on the forms that the server offers.

export const fillField = async (form, label, value) => {
  const name = new RegExp(`^${label}`)
  const field = form.locator('.field').filter({ hasText: name }).first()
  await field.waitFor()
  if (value.buffer) return field.locator('input').setInputFiles(value)
  if (await field.getByRole('radio').count())
    return field.getByRole('radio', { name: value }).first().check()
  if (await field.locator('.el-select').count()) {
    await field.locator('.el-select').click()
    return form
      .page()
      .getByRole('option', { name: value })
      .filter({ visible: true })
      .first()
      .click()
  }
  await field.locator('input, textarea').first().fill(value)
}

/** Fills the form that is open there, and sends it. */
export const fill = async (within, values) => {
  const form = within.locator('.acts form').first()
  for (const [label, value] of Object.entries(values)) await fillField(form, label, value)
  await form.locator('button[type=submit]').click()
}

/** Fills the court's open form for a service: by post, today. */
export const fillService = async (page) => {
  const form = page.getByRole('dialog', { name: /补录|登记/ })
  const { today } = await page.evaluate(async () => (await fetch('/api/session')).json())
  await form.getByLabel('送达方式').selectOption({ label: '邮寄' })
  await form.getByLabel('送达日期').fill(today)
}

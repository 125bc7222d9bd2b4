// The public pages: what they say of a certificate is what `guzheng verify` says, nothing that is
// dropped leaves the browser, and they work off line.
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { after, afterEach, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { issued } from './cases.js'
import {
  BANK,
  COURT,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
} from './world.js'

const { GUZHENG } = process.env
const VECTORS = fileURLToPath(new URL('../../tests/vectors/', import.meta.url))
const vector = (name) => join(VECTORS, name)
const WORDS = { valid: '有效', invalid: '无效', incomplete: '尚不完整' }

let browser, folder
before(async () => {
  browser = await openBrowser()
  folder = mkdtempSync(join(tmpdir(), 'open-'))
})
afterEach(() => closePages(browser))
after(async () => {
  await closeBrowser(browser)
  rmSync(folder, { recursive: true })
})

/** What `guzheng verify` says: result, failed check and reason, in Chinese; and whether it can judge
 * the file at all, which only its report for people says. */
const programSays = (policy, given) => {
  // Alone, since the program finds originals that lie beside a certificate.
  const alone = mkdtempSync(join(folder, 'alone-'))
  const files = given.map((file) => join(alone, basename(file)))
  for (const [i, file] of given.entries()) copyFileSync(file, files[i])
  const run = (...form) =>
    spawnSync(GUZHENG, ['verify', ...form, '--policy', policy, ...files], {
      encoding: 'utf8',
      maxBuffer: 1 << 26,
    })
  const done = run('--json')
  if (done.status === 2) return undefined
  return { ...JSON.parse(done.stdout), isUnjudged: run().stdout.startsWith('不能核验') }
}

/** Drop files; the page's verdict once it is new. */
const drop = async (page, files, input = 'files') => {
  await page.evaluate(() => {
    for (const old of document.querySelectorAll('.answers > *')) old.setAttribute('data-old', '')
  })
  await page.setInputFiles(`input[name=${input}]`, files)
  const answer = page.locator(
    '.answers > :not([data-old]):not(.working) h1, .answers > .answer:not([data-old]) h1',
  )
  await answer.first().waitFor()
  const failed = page.locator('.checks li', { hasText: '不通过' })
  return {
    word: (await answer.first().innerText()).replace(/\s+/g, ' ').trim(),
    check:
      (await failed.count()) > 0 ? Number(await failed.first().locator('.n').innerText()) : null,
    text: await page.locator('.answers').innerText(),
  }
}

const agree = async (page, policy, files, about) => {
  const theirs = programSays(policy, files)
  const ours = await drop(page, files)
  // Dropped, not named as a certificate: what is alone may be the original.
  if (about === 'a contract alone') return assert.match(ours.word, /未找到证书/)
  if (theirs === undefined) return assert.match(ours.word, /公钥文件不可用/, about)
  const word = theirs.uncompared ? '未核对' : theirs.isUnjudged ? '无法核验' : WORDS[theirs.result]
  assert.ok(ours.word.startsWith(word), `${about}: ${ours.word}, not ${word}`)
  assert.equal(ours.check, theirs.isUnjudged || theirs.uncompared ? null : theirs.check, about)
  if (theirs.reason) assert.ok(ours.text.includes(theirs.reason), `${about}: ${theirs.reason}`)
}

test('valid, incomplete and changed, and nothing leaves the browser', async () => {
  const { certificate, original } = issued()
  for (const site of [BANK, COURT]) {
    const page = await openPage(browser, `${site}/verify`)
    await page.getByText('核验电子文件是否被改动').waitFor()
    await page.waitForLoadState('networkidle')
    const asked = []
    // The worker may still be fetching what it keeps; whatever the page asks of it counts.
    page.context().on('request', (request) => request.serviceWorker() || asked.push(request.url()))
    assert.match((await drop(page, [certificate, original])).word, /^有效 .*以后，该文件未改动$/)
    assert.match((await drop(page, [certificate])).word, /^尚不完整 .*缺少原件$/)
    // A phone gives one file at a time; whichever comes first, both are judged together.
    assert.match((await drop(page, [original])).word, /^有效/)
    assert.match((await drop(page, [original])).word, /未找到证书/)
    assert.match((await drop(page, [certificate])).word, /^有效/)
    const changed = join(folder, basename(original))
    writeFileSync(changed, Buffer.concat([readFileSync(original), Buffer.from('\n')]))
    const answer = await drop(page, [certificate, changed])
    assert.match(answer.word, /^无效 该文件与存证时的文件不符$/)
    assert.ok(!answer.text.includes('合同金额'), 'values that are not proved are not shown')
    // The certificate stays for the right original, and the wrong one goes.
    assert.match((await drop(page, [changed])).word, /^无效/)
    assert.match((await drop(page, [original])).word, /^有效/)
    assert.deepEqual(asked, [])
  }
})

test('each state of the verification looks as it should', async () => {
  const { certificate, original } = issued()
  const page = await openPage(browser, `${COURT}/verify`)
  await checkPage(page, 'open-verify')
  await drop(page, [certificate, original])
  await checkPage(page, 'open-verify-valid')
  await drop(page, [certificate])
  await checkPage(page, 'open-verify-incomplete')
  await drop(page, [certificate, vector('gm-contract-0.pdf')])
  await checkPage(page, 'open-verify-invalid')
})

const photo = (name) => {
  const path = join(folder, name)
  writeFileSync(path, Buffer.from([0xff, 0xd8, 0xff, 0xe0]))
  return path
}

test('never says 「有效」: of a photo, which is no forgery either', async () => {
  const { certificate, original } = issued()
  const page = await openPage(browser, `${COURT}/verify`)
  assert.equal((await drop(page, [photo('IMG_1.jpg')])).word, '照片无法核对')
  const { word, text } = await drop(page, [certificate])
  assert.equal(word, '未核对 照片无法核对')
  assert.doesNotMatch(text, /有效|无效|未改动/)
  assert.match(text, /IMG_1\.jpg/)
  await checkPage(page, 'open-verify-photo')
  assert.match((await drop(page, [original])).word, /^有效/, 'the original completes it')
  await drop(page, vector('gm.policy'), 'policy')
  const some = ['gm-173.gzcert', 'gm-174.gzcert'].map(vector)
  const several = await drop(page, [...some, photo('IMG_2.jpg')])
  assert.match(several.word, /^未核对 2 份证书核验无误/)
})

test('some records of a loan are valid as they are, each counted once', async () => {
  const page = await openPage(browser, `${COURT}/verify`)
  await drop(page, vector('gm-003.gzcert'))
  await drop(page, vector('gm.policy'), 'policy')
  const twice = join(folder, 'twice.gzcert')
  copyFileSync(vector('gm-175.gzcert'), twice)
  const { word, text } = await drop(page, [
    twice,
    ...['gm-175.gzcert', 'gm-173.gzcert'].map(vector),
  ])
  assert.equal(word, '有效 2 份证书均有效')
  assert.match(text, /贷款另有 1 条记录未包含在内/)
  assert.match(text, /gm-173\.gzcert[^]*gm-175\.gzcert[^]*twice\.gzcert/)
  await checkPage(page, 'open-verify-some')
})

test('a browser that cannot run the verifier is told so', async () => {
  const page = await openPage(browser, `${COURT}/verify`)
  await page.addInitScript(() => {
    WebAssembly.compile = () => Promise.reject(new WebAssembly.CompileError('not allowed'))
  })
  await page.reload()
  assert.equal((await drop(page, [issued().certificate])).word, '浏览器版本过低')
})

test('the published vectors give what the program says', async () => {
  const rows = JSON.parse(readFileSync(vector('vectors.json'), 'utf8'))
  const page = await openPage(browser, `${COURT}/verify`)
  await drop(page, vector('gm-003.gzcert')) // from now on another policy judges anew
  let policy
  for (const row of rows.filter((_, i) => i % 5 === 0)) {
    if (policy !== row.policy) await drop(page, vector(row.policy), 'policy')
    policy = row.policy
    const files = [row.certificate, ...row.files].map(vector)
    await agree(page, vector(policy), files, `${row.certificate} (${row.about})`)
  }
})

/** A certificate whose first disclosed text says something else. */
const alter = (gzcert) => {
  const certificate = JSON.parse(gzcert)
  const [salt, name, value] = JSON.parse(
    Buffer.from(certificate.disclosures[0], 'base64url').toString(),
  )
  const changed = JSON.stringify([salt, name, `${value}0`])
  certificate.disclosures[0] = Buffer.from(changed).toString('base64url')
  return JSON.stringify(certificate)
}

const python = (script, ...args) => execFileSync('python3', ['-c', script, ...args])

test('other forms, and files that were spoiled, too', async () => {
  const [cert, contract] = [vector('gm-001.gzcert'), vector('gm-contract-0.pdf')]
  const policy = vector('gm.policy')
  const at = (name, content) => {
    const path = join(folder, name)
    if (content !== undefined) writeFileSync(path, content)
    return path
  }
  const gzcert = readFileSync(cert)
  const pdf = at('case.gzcert.pdf')
  spawnSync(GUZHENG, ['verify', '--policy', policy, '--render', pdf, cert])
  const zip = (name, ...members) => {
    const path = at(name)
    python(
      `import sys, zipfile
with zipfile.ZipFile(sys.argv[1], "w", zipfile.ZIP_DEFLATED) as z:
    for i in range(2, len(sys.argv), 2): z.write(sys.argv[i + 1], sys.argv[i])`,
      path,
      ...members,
    )
    return path
  }
  const inFolder = (at) => [`${at}certificate.gzcert`, cert, `${at}certificate.pdf`, pdf]
  const both = inFolder('')
  const pages = readFileSync(pdf)
  const flipped = Buffer.from(pages)
  flipped[pages.indexOf('startxref') + 12] ^= 1
  const repacked = at('repacked.pdf')
  execFileSync('qpdf', ['--object-streams=generate', pdf, repacked])
  const whole = zip('whole.zip', ...both, 'files/1-合同.pdf', contract)
  const broken = readFileSync(whole)
  broken[broken.indexOf('files/1') + 60] ^= 1
  const twofold = readFileSync(whole)
  twofold[twofold.lastIndexOf('PK\x01\x02') + 12] ^= 1
  const cases = {
    'a certificate PDF': [pdf, contract],
    'a PDF without its original': [pdf],
    'a PDF that another program packed': [repacked, contract],
    'a PDF whose table is damaged': [at('flipped.gzcert.pdf', flipped)],
    'a PDF that was cut': [at('cut.gzcert.pdf', pages.subarray(0, pages.length / 2))],
    'a contract alone': [contract],
    'a package': [whole],
    'a package without its original': [zip('less.zip', ...both)],
    'a package that was unpacked and zipped again': [
      zip(
        'again.zip',
        'case/certificate.gzcert',
        cert,
        'case/certificate.pdf',
        pdf,
        'case/files/1.pdf',
        contract,
      ),
    ],
    'a package in a folder, under a long name': [
      zip(
        'long.zip',
        ...inFolder('003-还款/'),
        `003-还款/files/1-${'合'.repeat(80)}.pdf`,
        contract,
      ),
    ],
    'a package whose names are too long': [zip('longer.zip', ...inFolder('a/'.repeat(512)))],
    'a package with a note in it': [
      zip('note.zip', ...both, 'files/1.pdf', contract, 'note.txt', cert),
    ],
    'a package whose original lies elsewhere in it': [zip('moved.zip', ...both, '1.pdf', contract)],
    'a package that a Mac has packed': [
      zip(
        'mac.zip',
        ...['case/.DS_Store', cert, '__MACOSX/case/._certificate.gzcert', cert],
        ...['case/certificate.gzcert', cert, 'case/certificate.pdf', pdf],
        ...['case/files/1.pdf', contract],
      ),
    ],
    'two packages in one': [
      zip('two.zip', 'a/certificate.gzcert', cert, 'b/certificate.gzcert', cert),
    ],
    'one paper too many': [cert, contract, vector('gm.policy')],
    'an altered value': [at('altered.gzcert', alter(gzcert)), contract],
    'a package with a changed byte': [at('broken.zip', broken)],
    'a package that gives a file two dates': [at('twofold.zip', twofold)],
    'a package without its PDF': [zip('bare.zip', 'certificate.gzcert', cert)],
    'saved in Notepad': [
      at('notepad.gzcert', `\ufeff${gzcert.toString().replace(/\n/g, '\r\n')}`),
      contract,
    ],
    'saved in Notepad as Unicode': [at('wide.gzcert', Buffer.from(`\ufeff${gzcert}`, 'utf16le'))],
    'a changed byte': [at('byte.gzcert', gzcert.toString().replace('"index', '"indey')), contract],
    'another original': [cert, vector('gm-contract-3.pdf')],
    'a file of another format': [cert, vector('gm.policy')],
    'a photo without a suffix': [cert, photo('IMG_3')],
    'a file for a certificate that discloses none': [vector('gm-003.gzcert'), contract],
    'a package, and an altered copy of its original': [whole, vector('gm-contract-0-altered.pdf')],
    'a package, and a photo': [whole, photo('IMG_4.jpg')],
    'an empty file': [at('empty.gzcert', '')],
  }
  const page = await openPage(browser, `${COURT}/verify`)
  await drop(page, cert)
  await drop(page, policy, 'policy')
  for (const [about, files] of Object.entries(cases)) await agree(page, policy, files, about)
})

test('several certificates have a line each, and a folder finds its originals', async () => {
  const page = await openPage(browser, `${BANK}/verify`)
  const own = join(folder, 'own')
  mkdirSync(own)
  const { certificate, original } = issued()
  const spoiled = join(own, 'spoiled.gzcert')
  writeFileSync(spoiled, readFileSync(certificate, 'utf8').replace(/"entry": "../, '"entry": "AA'))
  const answer = await drop(page, [certificate, spoiled, original])
  assert.match(answer.word, /^无效 2 份证书，其中 1 份不能采信$/)
  await checkPage(page, 'open-verify-several')
  await page.getByRole('button', { name: basename(certificate) }).click()
  await page.getByText('该文件未改动').waitFor()
  await page.getByRole('button', { name: '返回全部结果' }).click()
  await page.getByText('其中 1 份不能采信').waitFor()
  const name = basename(certificate, '.gzcert')
  rmSync(spoiled)
  mkdirSync(join(own, 'files', name), { recursive: true })
  writeFileSync(join(own, basename(certificate)), readFileSync(certificate))
  writeFileSync(join(own, 'files', name, basename(original)), readFileSync(original))
  assert.match((await drop(page, own, 'folder')).word, /^有效/)
  const moved = join(own, '合同.pdf')
  renameSync(join(own, 'files', name, basename(original)), moved)
  writeFileSync(join(own, '说明.txt'), '')
  const { word, text } = await drop(page, own, 'folder')
  assert.match(word, /^有效/, 'an original is found whatever it is called')
  assert.match(text, /未核验：own\/说明.txt。/)
})

test('a folder gives what the program says of it', async () => {
  const [cert, contract] = ['gm-001.gzcert', 'gm-contract-0.pdf'].map(vector)
  const [altered, other] = ['gm-contract-0-altered.pdf', 'gm-003.gzcert'].map(vector)
  const notepad = join(folder, 'mark.gzcert')
  writeFileSync(notepad, `\ufeff${readFileSync(other)}`)
  const cases = {
    'an unpacked package': { 'certificate.gzcert': cert, 'files/1.pdf': contract },
    'one whose original was altered': { 'certificate.gzcert': cert, 'files/1.pdf': altered },
    'issued, altered': { 'a.gzcert': cert, 'files/a/1.pdf': altered },
    'beside it, altered': { 'a.gzcert': cert, 'a-1.pdf': altered },
    'beside it, a photo': { 'a.gzcert': cert, 'a-1.jpg': photo('IMG_5.jpg') },
    'other papers in a folder of its name': { 'a.gzcert': cert, 'a-1/2.pdf': altered },
    'a certificate in a folder below': { 'a.gzcert': other, 'b/c/d.gzcert': notepad },
    'two unpacked packages': {
      ...{ 'a/certificate.gzcert': cert, 'a/files/1.pdf': contract },
      ...{ 'b/certificate.gzcert': cert, 'b/files/1.pdf': altered },
    },
    'what is hidden': { 'a.gzcert': cert, '.b/c.gzcert': notepad, '合同.pdf': contract },
    'a certificate among the originals': { 'a.gzcert': other, 'files/b.gzcert': notepad },
  }
  const page = await openPage(browser, `${COURT}/verify`)
  await drop(page, cert)
  await drop(page, vector('gm.policy'), 'policy')
  for (const [about, files] of Object.entries(cases)) {
    const own = mkdtempSync(join(folder, 'case-'))
    for (const [name, source] of Object.entries(files)) {
      mkdirSync(join(own, name, '..'), { recursive: true })
      copyFileSync(source, join(own, name))
    }
    const run = (...form) =>
      spawnSync(GUZHENG, ['verify', ...form, '--policy', vector('gm.policy'), own], {
        encoding: 'utf8',
      }).stdout
    const [, said] = run().match(/总体：(.*)\n$/)
    const { word, text } = await drop(page, own, 'folder')
    const onPage = { 有证书不能核验: '无法核验', 有文件没有核对: '未核对' }
    const expected = said.includes('份均有效') ? '有效' : (onPage[said] ?? said)
    assert.ok(word.startsWith(expected), `${about}: ${word}, not ${expected}`)
    const { summary } = JSON.parse(run('--json').trim().split('\n').at(-1))
    for (const path of summary.not_checked)
      assert.ok(text.includes(path.slice(own.length + 1)), `${about}: ${path} is named`)
    assert.equal(text.includes('未核验'), summary.not_checked.length > 0, about)
  }
})

test('off line after the first visit, with the keys that it had', async () => {
  const { certificate, original } = issued()
  const page = await openPage(browser, `${COURT}/verify`)
  await page.evaluate(async () => {
    const { active, installing, waiting } = await navigator.serviceWorker.ready
    const worker = active ?? waiting ?? installing
    if (worker.state !== 'activated')
      await new Promise((done) =>
        worker.addEventListener('statechange', () => worker.state === 'activated' && done()),
      )
  })
  const held = await page.evaluate(async () => (await caches.keys()).length)
  assert.equal(held, 1)
  await page.context().setOffline(true)
  await page.reload()
  const { word, text } = await drop(page, [certificate, original])
  assert.match(word, /^有效/)
  const policy = readFileSync(join(FOLDER, 'policy'))
  const { createHash } = await import('node:crypto')
  const digest = createHash('sha256').update(policy).digest('hex')
  assert.ok(text.replace(/\s/g, '').includes(digest), 'the fingerprint of the keys')
})

test('in English, by a link that keeps the language; at 390 px', async () => {
  const { certificate, original } = issued()
  const page = await openPage(browser, `${COURT}/verify`, 390)
  await checkPage(page, 'open-verify-phone')
  await drop(page, [certificate, original])
  await checkPage(page, 'open-verify-valid-phone')
  await page.getByRole('link', { name: 'English' }).click()
  await page.getByText('What is not proved').waitFor()
  assert.equal(await page.evaluate(() => document.documentElement.lang), 'en')
  assert.equal(new URL(page.url()).search, '?lang=en')
  // Values are as they were fixed; every word of the page itself is English.
  const own = await page
    .locator('main :not(dd):not(dd *)')
    .evaluateAll((all) =>
      all.flatMap((x) => [...x.childNodes].filter((n) => n.nodeType === 3).map((n) => n.data)),
    )
  assert.deepEqual(
    own.filter((text) => /[\u4e00-\u9fff]/.test(text)),
    [],
  )
  await checkPage(page, 'open-verify-english')
  await page.getByRole('link', { name: 'Chain' }).click()
  await page.getByText('Latest heights').waitFor()
  assert.equal(new URL(page.url()).search, '?lang=en')
  await checkPage(page, 'open-chain-english')
})

test('the chain: its state, a fingerprint, and one member that is behind', async () => {
  const { certificate } = issued()
  const said = programSays(join(FOLDER, 'policy'), [certificate])
  for (const site of [BANK, COURT]) {
    const page = await openPage(browser, `${site}/chain`)
    await page.getByText('3 家机构均在同步留存').waitFor()
    await page.fill('#fingerprint', said.entry.fingerprint)
    await page.keyboard.press('Enter')
    await page.getByText(`账本第 ${said.position.index.toLocaleString('en-US')} 号`).waitFor()
    await page.locator('.chart canvas').waitFor()
    await checkPage(page, 'open-chain')
    await page.fill('#fingerprint', said.entry.id)
    await page.keyboard.press('Enter')
    await page.getByText('输入的是证据编号').waitFor()
    const { origin, index } = said.position
    await page.fill(
      '#fingerprint',
      `GZ1:${origin}:${index}:${said.entry.fingerprint}:${said.entry.id}`,
    )
    await page.keyboard.press('Enter')
    await page.getByText(`账本第 ${index.toLocaleString('en-US')} 号`).waitFor()
    await page.fill('#fingerprint', 'LS2026')
    await page.keyboard.press('Enter')
    await page.getByText('哈希值格式错误').waitFor()
    await page.fill('#fingerprint', '0'.repeat(64))
    await page.keyboard.press('Enter')
    await page.getByText('链上无此哈希值').waitFor()
  }
  const page = await openPage(browser, `${COURT}/`, 768)
  const chain = await (await fetch(`${COURT}/open/api/chain`)).json()
  const show = async (change) => {
    const body = structuredClone(chain)
    change(body)
    await page.unrouteAll()
    await page.route('**/open/api/chain', (route) => route.fulfill({ json: body }))
    await page.goto(`${COURT}/chain`)
  }
  await show((c) => Object.assign(c.members[2], { state: 'behind', size: c.size - 3 }))
  await page.getByText('court.lx 落后，正在追赶。3 家中有 2 家共签即可，存证不受影响').waitFor()
  assert.match(
    await page.locator('h1').innerText(),
    /^部分机构未同步/,
    'never says 「正常」: on the page of the chain, while one court is behind',
  )
  await checkPage(page, 'open-chain-behind')
  await show((c) => {
    for (const m of c.members.slice(1)) {
      m.state = 'silent'
      m.silent_since = m.time
    }
    c.has_quorum = false
  })
  await page.getByText('新证据须待其恢复后存证。已存证的证据不受影响').waitFor()
  await checkPage(page, 'open-chain-held')
  await show((c) => (c.waiting_since = c.time))
  await page.getByText('各机构有响应，但自').waitFor()
  await show((c) => (c.members[2].standing = 'frozen'))
  await page.getByText('court.lx 已由各成员表决冻结或暂停，不能提交').waitFor()
  await page.getByText('已冻结').waitFor()
  await page.unrouteAll()
  await page.route('**/open/api/chain', (route) => route.abort())
  await page.goto(`${COURT}/chain`)
  await page.getByText('最新状态加载失败').waitFor()
})

test('bank and court both answer for the chain, in the form that answers.js checks', async () => {
  for (const site of [BANK, COURT])
    assert.equal((await fetch(`${site}/open/api/chain`)).status, 200)
})

test('a page that gets 429 shows the sentence of the server or gateway', async () => {
  const detail = '请求过于频繁，请 37 秒后再试。'
  const page = await openPage(browser, 'about:blank')
  // A service worker would fetch the policy past the route.
  await page.addInitScript(() => delete Navigator.prototype.serviceWorker)
  await page.route(/\/(open\/api\/(chain|entries|policy)|api\/about)/, (route) =>
    route.fulfill({ status: 429, json: { status: 429, code: 'too_many', detail } }),
  )
  for (const address of [`${COURT}/chain`, `${BANK}/about`, `${COURT}/verify#${'A'.repeat(16)}`]) {
    await page.goto(address)
    await page.getByText(detail).waitFor()
  }
  await page.locator('input[type=file]').first().setInputFiles(issued().certificate)
  await page.locator('.problem').getByText(detail).waitFor()
})

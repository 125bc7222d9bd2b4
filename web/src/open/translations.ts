/**
 * The texts of the public pages in Chinese and English. Both languages have the same type, so no
 * translation can be missing. The names of the checks, the failure reasons and the advice are
 * shared with `guzheng verify`.
 */
import { checks, kinds, reasons, remedies } from 'virtual:verifier-texts'
import {
  recordingDelayDays,
  describeRecordingDelay,
  SELF_SIGNED_LABEL,
  type EvidenceRecordingDates,
} from '../common/recording-time'

const beijingYearMonthDay = (unixSeconds: number) =>
  new Date((unixSeconds + 8 * 3600) * 1000).toISOString().slice(0, 10).split('-').map(Number) as [
    number,
    number,
    number,
  ]
const formatBeijingTimeOfDay = (unixSeconds: number) =>
  new Date((unixSeconds + 8 * 3600) * 1000).toISOString().slice(11, 19)
const isToday = (unixSeconds: number) =>
  beijingYearMonthDay(unixSeconds).join() === beijingYearMonthDay(Date.now() / 1000).join()
const MONTHS =
  'January February March April May June July August September October November December'.split(' ')
const formatCount = (n: number) => n.toLocaleString('en-US')
const formatCountWithNoun = (n: number, singular: string) =>
  `${formatCount(n)} ${singular}${n === 1 ? '' : 's'}`

const zh = {
  brand: '固证',
  menu: '主菜单',
  skip: '跳到正文',
  verify: '核验',
  chain: '链上状态',
  by: (house: string) => `由${house}提供`,
  other: 'English',
  help: '帮助',
  comma: '，',
  colon: '：',
  stop: '。',
  between: '', // the separator between sentences
  count: formatCount,
  date: (s: number) => ((d) => `${d[0]}年${d[1]}月${d[2]}日`)(beijingYearMonthDay(s)),
  time: (s: number) =>
    ((d) => `${d[0]}年${d[1]}月${d[2]}日 ${formatBeijingTimeOfDay(s)}`)(beijingYearMonthDay(s)),
  /** A time of day, with the date unless it is today. */
  moment: (s: number): string => (isToday(s) ? formatBeijingTimeOfDay(s) : zh.time(s)),

  ask: '核验电子文件是否被改动',
  lead: '提供证书和原件，数秒即可得出结果。无需注册，文件不会离开本设备。',
  drop: '将文件拖至此处，或点击选择',
  kinds: 'PDF 支持证书、.gzcert 文件和证据包，可同时提供原件',
  again: '核验其他文件',
  addLacking: { certificate: '添加证书', original: '添加原件' },
  againHow: '拖至此处，或点击选择',
  folder: '选择文件夹',
  folderSays: '批量核验其中的证书',
  ownPolicy: '使用自备的公钥文件',
  ownPolicySays: '从可信法院取得的策略文件',
  toChain: '查看链上状态',
  toChainSays: '各机构是否正常留存记录',
  can: '核验可证明',
  cans: ['文件与存证时是否一致', '文件最迟于何时已存在', '留有记录的机构数量'],
  cannot: '核验不能证明',
  cannots: ['文件内容是否属实', '是否为本人签署', '此后是否另有约定'],
  working: (done: number, of: number) =>
    `正在核验，第 ${formatCount(done)} 个文件，共 ${formatCount(of)} 个`,

  result: { valid: '有效', invalid: '无效', incomplete: '尚不完整' },
  /** The verdict for a certificate that only the bank has signed, and in which all else holds. */
  selfSigned: {
    word: '自行存证',
    label: SELF_SIGNED_LABEL,
    says: (bank: string, when: string) =>
      `与${bank}自行签署的记录一致。该行自称于 ${when}（北京时间）存证；密钥由该行自己掌握，这一时间未经证明。`,
    stated: (when: string) => `自称于 ${when} 存证`,
    several: (of: number) => `${formatCount(of)} 份证书均为${SELF_SIGNED_LABEL}`,
    stamp: '证书附有时间戳，本页不核验时间戳。请用 guzheng verify --tsa 核验其签发机构和时间。',
    outcome: '无',
  },
  thing: (files: number) =>
    files === 0 ? '该记录' : files === 1 ? '该文件' : `这 ${files} 份文件`,
  valid: (when: string, thing: string) => `${when}以后，${thing}未改动`,
  recordedEarlier: (when: string) =>
    `登记机构自称于 ${when} 登记。这是其自己的陈述，见证机构只证明上述较晚的时间。`,
  existed: (when: string, org: string) => `不晚于 ${when}（北京时间）已存在。登记机构为 ${org}。`,
  incomplete: (files: number): string =>
    files > 0 ? '证书核验无误，缺少原件' : '证书核验无误，缺少一致性证明',
  addFiles: (names: string[]) =>
    `请添加原件：${names.join('、')}。缺少原件，无法确认所持文件与存证文件是否一致。`,
  addProof: '请向任一节点索取附一致性证明的证书后重新核验。',
  invalid: [
    '该文件不是存证证书，或已损坏',
    '证书内容已被改动',
    '该文件与存证时的文件不符',
    '账本中无此记录',
    '各机构的共签不成立',
    '证书所称的时间前后矛盾',
    '所附时间戳不成立',
    '节点上的记录与此不符',
    '多份证书相互矛盾',
  ],
  changed: '即使仅改动一个字，或经重新保存、打印、扫描为 PDF，也会得出此结果。',
  /**
   * The verdict "cannot be verified", for a file that is not a certificate or was saved
   * incorrectly. It does not imply tampering.
   */
  unjudged: '无法核验',
  /** The verdict for a file that cannot be compared with any original of the certificate. */
  uncompared: '未核对',
  uncomparedFiles: (names: string[]) => `证书本身核验无误，但不能证明 ${names.join('、')}。`,
  remedy: (reason: string) => remedies[reason] && `${remedies[reason][0]}。`,
  altered: (fields: string[]) => `与登记内容不一致：${fields.join('、')}。`,
  corrected: '此后有更正',
  correctedTo: (field: string, from: string | null, to: string) =>
    from === null ? `${field}更正为 ${to}` : `${field}由 ${from} 更正为 ${to}`,
  correctedBy: (id: string) => `更正记录的证据编号为 ${id}`,
  correctedWhy: (reason: string) => `原因：${reason}`,
  correctedSays: '本证书所载仍为原登记内容。',
  tooOld: '浏览器版本过低，无法打开 PDF 证书和证据包。请升级浏览器，或改用 .gzcert 文件。',
  reason: (english: string) => reasons[english] ?? english,
  nextStep: (check: number) => `${checks[check - 1]![2]}。`,
  checkName: (check: number) => checks[check - 1]![0],

  checked: '核验项目',
  outcome: {
    passed: '通过',
    failed: '不通过',
    incomplete: '缺少材料',
    not_checked: '未检查',
    not_reached: '未检查',
  },
  passed: {
    form: '完整，无多余内容',
    disclosures: (n: number) => (n === 0 ? '证书未披露内容' : `${n} 项均与存证时一致`),
    files: (n: number) =>
      n === 0 ? '证书未披露文件' : `所提供的${n > 1 ? ` ${n} 份文件均` : '文件'}与存证时一致`,
    inclusion: (index: number) =>
      `位于账本第 ${formatCount(index)} 号（自 0 起），与各机构共签的内容一致`,
    checkpoint: (names: string[]) => `${names.length} 家机构已共签：${names.join('、')}`,
    times: (lag: string) => `登记后${lag}完成共签`,
  },
  lag: (ms: number) =>
    ms < 1000
      ? '不到 1 秒'
      : ms < 86400000
        ? ` ${formatCount(Math.floor(ms / 1000))} 秒`
        : `约 ${formatCount(Math.floor(ms / 86400000))} 天`,
  fixed: (e: EvidenceRecordingDates) => describeRecordingDelay(e),
  late: (lag: string) => `存证间隔为${lag}，超过该类记录的规定时限，供法官审查时参考。`,
  isLate: '延迟存证',
  isMade: '为起诉制作，原始记录未核对',
  severalMade: (n: number) =>
    `${formatCount(n)} 份为起诉制作，本页未核对其原始记录是否及时存证。延迟的份数以法院的核验报告为准。`,
  kindAndTime: '类别和存证时间',
  provedTime: '证明期间',
  original: '原件',
  save: '保存',
  saveOriginal: (name: string) => `保存原件 ${name}`,
  saveInBrowser: '微信和 App 内的页面无法保存原件。如需保存，请用手机或电脑的浏览器打开。',
  onlyEmbedded:
    '本页仅核验该文件内的证书和原件，不含其中的文书，也不含该文件自行显示的内容。请从本页保存原件后阅读。',
  severalLate: (n: number, mayBeMore: boolean) =>
    `${mayBeMore ? '至少 ' : ''}${formatCount(n)} 份延迟存证，超过规定时限。`,
  /** The file matches the recorded one, but its own signature was already bad when recorded. */
  badSignature: (detail: string) =>
    `注意：存证时，文件中的电子签名已存在问题。${detail || '签名无效。'}`,
  isBadSignature: '电子签名存在问题',
  stopped: (check: number) => `第 ${check} 项不通过，后续项目未检查。`,

  recorded: '存证时登记的内容',
  recordedSays: '以此处显示的内容为准，不以打印页面为准。',
  notShown: '核验未通过，证书所载内容不能采信，故不予显示。',
  noneDisclosed: '证书未披露内容。',
  id: '证据编号',
  kind: '类别',
  org: '登记机构',
  fingerprint: '哈希值（数字指纹）',
  kindName: (kind: string) => kinds[kind]?.label || kind,
  fieldName: (kind: string, field: string) =>
    kinds[kind]?.fields[field] ?? kinds.common?.fields[field] ?? field,
  money: (yuan: string) => `${yuan} 元`,
  fileSays: (bytes: number) => `${formatCount(bytes)} 字节`,

  limits: '核验不能证明',
  limit: [
    '内容在存证前即属真实',
    '签署人即为本人',
    '此后无更正、还款或其他约定',
    '证书以外的页面和截图所载的内容',
  ],
  judge: '上述事项由法官根据全部证据认定。',
  trust: '核验结果的可信依据',
  trustWhy: '核验全部在本设备上完成，离线亦可使用。法院和银行发布同一份网页，可对照公告核对：',
  page: '网页',
  keys: '机构公钥',
  keysOwn: '自备的公钥文件',
  keysBack: '恢复使用本站公钥',
  noPage: '暂无法计算，请联网后查看',
  print: '打印核验结果',
  printed: (when: string) => `核验于 ${when}（按本机时钟，北京时间）`,

  severalValid: (of: number) => `${formatCount(of)} 份证书均有效`,
  severalInvalid: (n: number, of: number) =>
    n > 0
      ? `${formatCount(of)} 份证书，${n < of ? `其中 ${formatCount(n)} 份` : '均'}不能采信`
      : '存在不符的文件',
  severalUnjudged: (n: number, of: number) =>
    `${formatCount(of)} 份证书，其中 ${formatCount(n)} 份无法核验`,
  andUnjudged: (n: number) => `，另有 ${formatCount(n)} 份无法核验`,
  severalUncompared: (of: number) => `${formatCount(of)} 份证书核验无误，但部分文件无可对照的原件`,
  severalIncomplete: (n: number, of: number) =>
    `${formatCount(of)} 份证书，${n < of ? `其中 ${formatCount(n)} 份` : '均'}缺少材料`,
  copies: (n: number) => `另有 ${formatCount(n)} 个文件是这些证书的其他形式，已一并核验。`,
  certificate: '证书',
  answer: '结果',
  open: (name: string) => `查看 ${name} 的详细结果`,
  back: '返回全部结果',
  moreNotes: (n: number) => `另有 ${formatCount(n)} 处`,
  conflict: (reason: string, names: string[]) => `${names.join('、')}：${reason}`,
  absent: (n: number, matters: number) =>
    `${matters > 1 ? `这 ${formatCount(matters)} 笔贷款` : '该笔贷款'}另有 ${formatCount(n)} 条记录未包含在内。一起案件通常仅使用部分记录。`,
  strays: (names: string[], more: number) =>
    `未核验：${names.join('、')}${more > 0 ? ` 等 ${formatCount(names.length + more)} 个文件` : ''}。既不是证书，也不是证书所列的原件。`,

  noCertificate: '未找到证书',
  noCertificateSays:
    '请添加证书：PDF 证书、.gzcert 文件或证据包。仅有原件无法核对；如无证书，请向文件提供方索取。',
  notGiven: '没有相同的原件',
  notGivenSays:
    '所给文件与本文件中已存证的原件均不相同。它可能是另一份文件，也可能被改动或重新保存过。',
  photo: '照片无法核对',
  photoSays:
    '照片、扫描件和截图均不是原文件，无法据以核对真伪。请向纸质文件提供方索取电子证书和原件；如该图片本身即为原件，请添加其证书。',
  oldBrowser: '浏览器版本过低',
  oldBrowserSays: '当前浏览器无法运行核验程序。请升级或更换浏览器后重试。',
  nothing: '文件夹为空',
  nothingSays: '请选择存放证书的文件夹。',
  policyBad: '公钥文件不可用',
  policyBadSays: (why: string, remedy?: string) =>
    `${why}。${remedy || '请重新从可信的法院取得。'}`,
  policyNone: '机构公钥尚未加载',
  policyNoneSays: '请联网后重试，或提供从法院取得的策略文件。',
  failed: '核验未能完成',
  failedSays: '本设备内存可能不足，或文件正被其他程序占用。请关闭其他页面后重试。',
  tryAgain: '重试',

  chainWords: {
    running: '正常',
    starting: '启动中',
    stopped: '已停止',
    slow: '有延迟',
    partly: '部分机构未同步',
    unknown: '状态未知',
    fixedIn: (ms: number) =>
      ms < 100
        ? '新证据平均存证用时不足 0.1 秒'
        : `新证据平均存证用时 ${(ms / 1000).toFixed(1)} 秒`,
    goesOn: '新证据照常存证',
    waits: '新证据待共签',
    starts: '正在与各机构核对，完成后开始接收新证据',
    stops: '当前不接收新证据。已存证的证据不受影响',
    holds: '银行数据由旧副本恢复，正在确认无其他副本在写入。新证据照常接收，确认后存证',
    allLevel: (n: number) => `${n} 家机构均在同步留存。`,
    behind: (names: string[]) => `${names.join('、')} 落后，正在追赶。`,
    silent: (names: string[]) => `${names.join('、')} 当前无法连接。`,
    unaffected: (needed: number | null, n: number) =>
      needed === null
        ? '其余机构满足共签数量要求，存证不受影响。'
        : `${n} 家中有 ${needed} 家共签即可，存证不受影响。`,
    affected: (needed: number | null, n: number) =>
      (needed === null ? '其余机构不满足共签数量要求' : `${n} 家中须有 ${needed} 家共签方可存证`) +
      '，新证据须待其恢复后存证。已存证的证据不受影响。',
    barred: (names: string[]) => `${names.join('、')} 已由各成员表决冻结或暂停，不能提交。`,
    unsigned: (since: string) =>
      `各机构有响应，但自 ${since} 起无新的共签，新证据待共签。已存证的证据不受影响。`,
    find: '按查询码或哈希值（数字指纹）查询存证记录',
    findHint: '二维码下方的 16 位查询码，或哈希值',
    findGo: '查询',
    findReading: '正在识别照片中的二维码…',
    findUnread: '未能识别二维码。请靠近二维码重新拍摄，或输入其下方的 16 位查询码。',
    findNoProof:
      '查到记录不表示纸面内容属实：二维码可以被复制。请索取电子证书和原件，放入本页核验。',
    findNote: '查询结果仅表明存在该记录。如需确认文件，请',
    findVerify: '核验原件',
    findBad:
      '查询码或哈希值格式错误。查询码为 16 位，在二维码下方；哈希值为 43 位或 64 位，见证书附页。',
    findId:
      '输入的是证据编号，链上不支持按编号查询。请输入二维码下方的 16 位查询码，或粘贴扫描二维码所得的文字。',
    findNone: '链上无此哈希值。请核对输入是否完整；刚登记的记录请数秒后再查询。',
    findKinds: { 'verification.report': '法院的核验报告', 'court.receipt': '法院的收件回执' },
    findHeadline: (kind?: string): string => (kind ? `查到存证记录：${kind}` : '查到存证记录'),
    findNoneHeadline: '未查到存证记录',
    findKind: (kind: string) => `记录类别为${kind}`,
    findNoKind: '链上不记载记录的类别，类别见电子证书。',
    findPhotoUnchecked: '本页只查询了查询码，未核对照片上的文字。',
    findFound: '链上有该记录：',
    findWitnesses: (names: string[]) => `${names.join('、')} 已共签`,
    findAt: (index: number, org: string) =>
      `账本第 ${formatCount(index)} 号（自 0 起），由 ${org} 登记`,
    findBy: (when: string) => `不晚于 ${when} 存证`,
    findByLater: (when: string) =>
      `暂时无法确认此次共签（${when}）是否为最早的一次，实际存证时间可能更早，请查看证书或稍后再查询`,
    findWaits: '待共签',
    findCorrected: (by: number) => `已由第 ${formatCount(by)} 号更正，请以更正后的记录为准`,
    findFailed: '查询失败，请稍后重试。',
    members: '各机构',
    member: '机构',
    size: '已共签至',
    behindBy: '落后',
    lastSigned: '最近共签',
    state: '状态',
    memberState: { level: '同步', behind: '追赶中', silent: '无法连接' },
    standing: { active: '', frozen: '已冻结', suspended: '已暂停', removed: '已退出' },
    since: (when: string) => `自 ${when}`,
    notSeen: '尚未共签',
    lastDay: '过去 24 小时',
    barSays: '每小时存证条数。',
    lineSays: '上图：最长存证用时（秒）。下图：每小时存证条数。',
    chartSays: (n: number) => `过去 24 小时存证 ${formatCount(n)} 条`,
    seconds: '秒',
    entries: '条',
    slowest: '最长用时（秒）',
    fixed: '存证（条）',
    latest: '最新高度',
    height: '高度',
    when: '时间',
    added: '条数',
    signers: '共签',
    root: '根哈希',
    total: (n: number) => `共 ${formatCount(n)} 条。链上仅有哈希值，不含姓名、证件号码和金额。`,
    noLatest: '暂无已共签的高度',
    noLatestSays: '第一条证据登记后，数秒内将在此显示。',
    failed: '最新状态加载失败',
    failedSays: '页面每 10 秒自动重试。离线时仍可核验文件。',
    old: (when: string) => `以下为 ${when} 的状态。`,
  },
}

/** Turns a field name into an English label: "borrower.id_number" gives "Borrower id number". */
const fieldNameToEnglishLabel = (name: string) => {
  const words = name.replace(/[._/]/g, ' ')
  return words.charAt(0).toUpperCase() + words.slice(1)
}

const en: typeof zh = {
  brand: 'Guzheng',
  menu: 'Main menu',
  skip: 'Skip to the content',
  verify: 'Verify',
  chain: 'Chain',
  by: (house) => `Provided by ${house}`,
  other: '中文',
  help: 'Help',
  comma: ', ',
  colon: ': ',
  stop: '.',
  between: ' ',
  count: formatCount,
  date: (s) => ((d) => `${d[2]} ${MONTHS[d[1] - 1]} ${d[0]}`)(beijingYearMonthDay(s)),
  time: (s) =>
    ((d) => `${d[2]} ${MONTHS[d[1] - 1]} ${d[0]}, ${formatBeijingTimeOfDay(s)}`)(
      beijingYearMonthDay(s),
    ),
  moment: (s) => (isToday(s) ? formatBeijingTimeOfDay(s) : en.time(s)),

  ask: 'Has this electronic file been changed?',
  lead: 'Add the certificate and the original: the answer takes seconds. No account, and nothing leaves your device.',
  drop: 'Drop files here, or click to choose',
  kinds: 'PDF certificate, .gzcert file or evidence package, with originals',
  again: 'Check another',
  addLacking: { certificate: 'Add the certificate too', original: 'Add the original too' },
  againHow: 'Drop it here, or click to choose',
  folder: 'Choose a folder',
  folderSays: 'All certificates in it at once',
  ownPolicy: 'Use a key file of your own',
  ownPolicySays: 'The policy file that a court you trust gave you',
  toChain: 'See the chain',
  toChainSays: 'Whether all members keep their copies',
  can: 'The result tells',
  cans: [
    'whether this is the very file that was fixed',
    'by when at the latest it existed',
    'how many members hold a record',
  ],
  cannot: 'It does not tell',
  cannots: [
    'whether what it says is true',
    'whether the signer was that person',
    'whether something else was agreed later',
  ],
  working: (done, of) => `Checking file ${formatCount(done)} of ${formatCount(of)}`,

  result: { valid: 'Valid', invalid: 'Invalid', incomplete: 'Incomplete' },
  selfSigned: {
    word: 'Self-signed',
    label: 'Recorded by the bank itself, and witnessed by no third party',
    says: (bank, when) =>
      `It agrees with a record that ${bank} has signed itself. The bank states the time ${when} (Beijing time). It holds the key, so that time is not proved.`,
    stated: (when) => `said to be recorded on ${when}`,
    several: (of) => `No third party has witnessed any of the ${formatCount(of)} certificates`,
    stamp:
      'A time stamp is attached, which this page does not check. Use guzheng verify --tsa to check its authority and time.',
    outcome: 'None',
  },
  thing: (files) =>
    files === 0 ? 'This record has' : files === 1 ? 'This file has' : `These ${files} files have`,
  valid: (when, thing) => `${thing} not changed since ${when}`,
  recordedEarlier: (when) =>
    `The submitter states that it recorded this on ${when}. The witnesses prove only the later time above.`,
  existed: (when, org) => `It existed not later than ${when} (Beijing time). Recorded by ${org}.`,
  incomplete: (files) =>
    files > 0
      ? 'The certificate is sound, the original is missing'
      : 'The certificate is sound, a consistency proof is missing',
  addFiles: (names) =>
    `Add the original too: ${names.join(', ')}. Without it nobody can say whether yours is the same.`,
  addProof: 'Ask any node for the certificate with a consistency proof, and check again.',
  invalid: [
    'This is no certificate, or it is damaged',
    'The certificate has been altered',
    'This is not the file that was fixed',
    'The ledger has no such record',
    'The members have not cosigned this',
    'The stated times contradict each other',
    'An attached timestamp does not hold',
    'The node has another record there',
    'Certificates contradict each other',
  ],
  changed:
    'One changed character, or saving, printing or scanning it anew, is enough for this result. ',
  unjudged: 'Not to be verified',
  uncompared: 'Not compared',
  uncomparedFiles: (names) =>
    `The certificate itself is sound, but says nothing of ${names.join(', ')}. `,
  remedy: (reason) =>
    remedies[reason] && remedies[reason][1].replace(/^./, (x) => x.toUpperCase()) + '.',
  altered: (fields) => `Not as it was recorded: ${fields.join(', ')}. `,
  corrected: 'Corrected later',
  correctedTo: (field, from, to) =>
    from === null
      ? `${field} was corrected to ${to}`
      : `${field} was corrected from ${from} to ${to}`,
  correctedBy: (id) => `the correction has the evidence number ${id}`,
  correctedWhy: (reason) => `reason: ${reason}`,
  correctedSays: 'This certificate still says what was recorded then.',
  tooOld:
    'This browser is too old to open PDF certificates and packages. Update it, or add the .gzcert file.',
  reason: (english) => english,
  nextStep: (check) => checks[check - 1]![3].replace(/^./, (letter) => letter.toUpperCase()) + '.',
  checkName: (check) => checks[check - 1]![1].replace(/^./, (letter) => letter.toUpperCase()),

  checked: 'What was checked',
  outcome: {
    passed: 'Passed',
    failed: 'Failed',
    incomplete: 'Missing',
    not_checked: 'Not checked',
    not_reached: 'Not checked',
  },
  passed: {
    form: 'Complete, nothing added',
    disclosures: (n) => (n === 0 ? 'It discloses nothing' : `${n} as they were fixed`),
    files: (n) =>
      n === 0
        ? 'It discloses no file'
        : `Yours ${n > 1 ? `are the ${n} files` : 'is the file'} that was fixed`.replace(
            'files that was',
            'files that were',
          ),
    inclusion: (index) =>
      `Index ${formatCount(index)} (from 0) of the ledger that the members cosigned`,
    checkpoint: (names) =>
      `${formatCountWithNoun(names.length, 'member')} signed: ${names.join(', ')}`,
    times: (lag) => `Cosigned ${lag} after it was recorded`,
  },
  lag: (ms) =>
    ms < 1000
      ? 'under 1 second'
      : ms < 86400000
        ? formatCountWithNoun(Math.floor(ms / 1000), 'second')
        : `about ${formatCountWithNoun(Math.floor(ms / 86400000), 'day')}`,
  fixed: (e) => {
    const unproved = 'Whether it was altered before that cannot be proved.'
    const days = recordingDelayDays(e)
    if (e.basis) return `Made for a suit, fixed on ${e.fixed}. Its records were not checked.`
    if (!e.happened) return `When it happened is not disclosed. Fixed on ${e.fixed}. ${unproved}`
    if (days === 0 && e.happened !== e.fixed)
      return `It is the closing balance of ${e.happened}, and was fixed on time the next day.`
    if (days === 0) return `It happened on ${e.happened} and was fixed that day.`
    return `Said to have happened on ${e.happened}, but fixed on ${e.fixed}. ${unproved}`
  },
  late: (lag) =>
    `Fixed ${lag} after it happened, later than is set for this kind of record. A judge will consider this.`,
  isLate: 'fixed late',
  isMade: 'made for the suit, source records not checked',
  severalMade: (n) =>
    `${formatCount(n)} made for the suit. This page has not checked their source records; the court's verification report has the count of late items.`,
  kindAndTime: 'Kind and time of recording',
  provedTime: 'Proved period',
  original: 'Original',
  save: 'Save',
  saveOriginal: (name) => `Save the original ${name}`,
  saveInBrowser: 'Pages inside WeChat or an app cannot save originals. Use a browser to save them.',
  onlyEmbedded:
    'This page verifies only the certificates and originals inside the file, not its other papers or what it displays. Save the originals from this page to read them.',
  severalLate: (n, mayBeMore) =>
    `${mayBeMore ? 'At least ' : ''}${formatCount(n)} fixed later than is set for their kind.`,
  badSignature: (detail) =>
    `Note: when this file was fixed, something was already wrong with the electronic signature in it. ${detail}`,
  isBadSignature: 'electronic signature not in order',
  stopped: (check) => `Check ${check} failed, so the rest was not run.`,

  recorded: 'What was recorded',
  recordedSays: 'These values count, not a printed page.',
  notShown: 'The check failed, so nothing that the certificate says can be relied on or is shown.',
  noneDisclosed: 'The certificate discloses nothing.',
  id: 'Evidence number',
  kind: 'Kind',
  org: 'Recorded by',
  fingerprint: 'Fingerprint',
  kindName: (kind) => fieldNameToEnglishLabel(kind),
  fieldName: (_kind, field) => fieldNameToEnglishLabel(field),
  money: (yuan) => `CNY ${yuan}`,
  fileSays: (bytes) => `${formatCount(bytes)} bytes`,

  limits: 'What is not proved',
  limit: [
    'that the content was true before it was fixed',
    'that the signer was that person',
    'that no correction, repayment or agreement came later',
    'what pages and pictures around the certificate show',
  ],
  judge: 'A judge decides these on all the evidence.',
  trust: 'Why trust this result',
  trustWhy:
    'Everything is computed on your device, off line too. Courts and bank publish the same page; compare it with their notice:',
  page: 'Page',
  keys: "Members' keys",
  keysOwn: 'Your key file',
  keysBack: "Use this site's again",
  noPage: 'Not known off line',
  print: 'Print the result',
  printed: (when) => `Checked on ${when} (this device's clock, Beijing time)`,

  severalValid: (of) => `All ${formatCount(of)} certificates`,
  severalInvalid: (n, of) =>
    n > 0
      ? `${formatCount(n)} of ${formatCount(of)} certificates cannot be relied on`
      : 'A file fits none of them',
  severalUnjudged: (n, of) =>
    `${formatCount(n)} of ${formatCount(of)} certificates cannot be verified`,
  andUnjudged: (n) => `, ${formatCount(n)} cannot be verified`,
  severalUncompared: (of) =>
    `All ${formatCount(of)} certificates are sound, but a file has no original to be compared with`,
  severalIncomplete: (n, of) =>
    `${formatCount(n)} of ${formatCount(of)} certificates lack something`,
  copies: (n) =>
    `Verified too: ${formatCountWithNoun(n, 'file')} with one of these certificates in another form.`,
  certificate: 'Certificate',
  answer: 'Result',
  open: (name) => `See the result of ${name}`,
  back: 'Back to all results',
  moreNotes: (n) => `and ${formatCount(n)} more`,
  conflict: (reason, names) => `${names.join(', ')}: ${reason}`,
  absent: (n, matters) =>
    `Not here: ${formatCountWithNoun(n, 'other record')} of ${matters > 1 ? `these ${formatCount(matters)} loans` : 'this loan'}. A suit rarely uses all.`,
  strays: (names, more) =>
    `Not verified: ${names.join(', ')}${more > 0 ? ` and ${formatCount(more)} more` : ''}. Neither a certificate nor an original of one.`,

  noCertificate: 'No certificate found',
  noCertificateSays:
    'Add the certificate too: a PDF certificate, a .gzcert file or a package. An original alone has nothing to be compared with. Whoever gave you the file can give you its certificate.',
  notGiven: 'No original is the same',
  notGivenSays:
    'The file matches no recorded original here. It may be another document, or it was altered or saved again.',
  photo: 'A photo cannot be compared',
  photoSays:
    'A photo, a scan or a screenshot is another file, and says nothing of true or false. Ask whoever gave you the paper for the electronic certificate and original. If this picture is the original itself, add its certificate.',
  oldBrowser: 'This browser is too old',
  oldBrowserSays: 'It cannot run the verifier. Update it, or try another one.',
  nothing: 'The folder is empty',
  nothingSays: 'Choose the folder that has the certificates.',
  policyBad: 'The key file cannot be used',
  policyBadSays: (why, remedy) =>
    `Reason: ${why}. ${remedy || 'Take it anew from a court that you trust.'}`,
  policyNone: 'The keys of the members are not here yet',
  policyNoneSays: 'Try again with a network, or add the policy file that a court gave you.',
  failed: 'The check did not finish',
  failedSays:
    'The device may be short of memory, or another program holds the file. Close other pages and try again.',
  tryAgain: 'Try again',

  chainWords: {
    running: 'Working',
    starting: 'Starting',
    stopped: 'Stopped',
    slow: 'Delayed',
    partly: 'Not all members',
    unknown: 'Not known yet',
    fixedIn: (ms) =>
      `New evidence is fixed in ${ms < 100 ? 'under 0.1' : (ms / 1000).toFixed(1)} s on average`,
    goesOn: 'New evidence is being fixed',
    waits: 'New evidence waits for the members to cosign',
    starts: 'It compares with the members, then takes new evidence',
    stops: 'It takes no new evidence now. What is fixed is not affected',
    holds:
      'The bank was restored from an older copy, and makes sure that no other one writes. New evidence is taken, and fixed afterwards',
    allLevel: (n) => `All ${n} members keep their copies.`,
    behind: (names) => `${names.join(', ')}: behind, catching up.`,
    silent: (names) => `${names.join(', ')}: no answer now.`,
    unaffected: (needed, n) =>
      needed === null
        ? 'The others suffice to cosign, so nothing is affected.'
        : `${needed} of ${n} suffice to cosign, so nothing is affected.`,
    affected: (needed, n) =>
      (needed === null
        ? 'The others do not suffice to cosign'
        : `${needed} of ${n} have to cosign`) +
      ', so new evidence waits for them. What is fixed is not affected.',
    barred: (names) => `${names.join(', ')}: frozen or suspended by the members, submits nothing.`,
    unsigned: (since) =>
      `The members answer but have cosigned nothing since ${since}; new evidence waits. What is fixed is not affected.`,
    find: 'Look up a code or fingerprint',
    findHint: 'The 16 characters under the QR code, or a fingerprint',
    findGo: 'Find',
    findReading: 'Reading the QR code in the photo…',
    findUnread:
      'No QR code could be read. Take a closer photo, or enter the 16 characters under the code.',
    findNoProof:
      'This does not show that the paper is genuine, because a QR code can be copied. Ask for the electronic certificate and original, and verify them here.',
    findNote: 'It only tells that there is such a record. To check a file, ',
    findVerify: 'verify the original',
    findBad:
      'This is no code or fingerprint. The code under the QR code has 16 characters; a fingerprint has 43 or 64.',
    findId:
      'This is an evidence number, which the chain does not know. Enter the 16 characters under the QR code, or paste its text.',
    findNone:
      'The chain has no such fingerprint. See whether all of it is there; a new one takes some seconds.',
    findKinds: {
      'verification.report': "a court's verification report",
      'court.receipt': "a court's receipt",
    },
    findHeadline: (kind) => (kind ? `Record found: ${kind}` : 'Record found'),
    findNoneHeadline: 'No record found',
    findKind: (kind) => `The record is ${kind}`,
    findNoKind: 'The chain does not say what kind of record it is. Its certificate does.',
    findPhotoUnchecked: 'Only the code was looked up. The text in the photo was not checked. ',
    findFound: 'The record is on the chain: ',
    findWitnesses: (names) => `cosigned by ${names.join(', ')}`,
    findAt: (index, org) => `At index ${formatCount(index)} (from 0), recorded by ${org}`,
    findBy: (when) => `fixed not later than ${when}`,
    findByLater: (when) =>
      `this cosignature (${when}) cannot now be confirmed as the first; it may have been fixed earlier, as its certificate tells`,
    findWaits: 'waits for the members to cosign',
    findCorrected: (by) => `corrected by index ${formatCount(by)}, which counts`,
    findFailed: 'The search did not work. Try again later.',
    members: 'Members',
    member: 'Member',
    size: 'Cosigned up to',
    behindBy: 'Behind by',
    lastSigned: 'Last cosigned',
    state: 'State',
    memberState: { level: 'Level', behind: 'Catching up', silent: 'No answer' },
    standing: { active: '', frozen: 'Frozen', suspended: 'Suspended', removed: 'Left' },
    since: (when) => `since ${when}`,
    notSeen: 'nothing yet',
    lastDay: 'The last 24 hours',
    barSays: 'Entries fixed each hour.',
    lineSays: 'Above: seconds that the slowest took. Below: entries fixed each hour.',
    chartSays: (n) =>
      `${formatCountWithNoun(n, 'entry').replace('entrys', 'entries')} fixed in the last 24 hours`,
    seconds: 's',
    entries: 'entries',
    slowest: 'Slowest (s)',
    fixed: 'Fixed (entries)',
    latest: 'Latest heights',
    height: 'Height',
    when: 'Time',
    added: 'Entries',
    signers: 'Cosigned',
    root: 'Root',
    total: (n) =>
      `${formatCount(n)} in all. The chain has fingerprints only: no names, numbers or amounts.`,
    noLatest: 'No cosigned height yet',
    noLatestSays: 'It appears here seconds after the first evidence is recorded.',
    failed: 'The newest state cannot be had',
    failedSays: 'The page tries again every 10 seconds. Without a network you can still verify.',
    old: (when) => `Below is the state of ${when}.`,
  },
}

export const translationsByLanguage = { zh, en }
export type Language = keyof typeof translationsByLanguage
export type Translations = typeof zh

// How likely a word on a page is another name of something in the dictionary. For suggestions to a
// person alone: no robot acts on it, since 应还本金 is much like 实还本金.
;((robot) => {
  /** Parts of words that say the same; the first of a line stands for all. */
  const PARTS = `
    贷款 借款 信贷 融资 授信 贷|合同 协议 合约 契约|借据 支用 提款 出账 放款 发放 用款|客户 户|
    还款 偿还 归还 回收 收回 清偿 扣款 还|应还 应收 应付 应缴 应交 计划|实还 实收 已还 已收 实缴|
    欠 拖欠 结欠 欠付 未还 尚欠|余额 剩余 结余 在贷|逾期 违约 过期|本金 本|利息 息|罚息|复利 复息|
    利率 月息 年息 费率|金额 额度 数额 总额 额|合计 总计|日期 时间 时刻 日 期|天数 基数 基准|
    起始 开始 生效 起算 首次 起|到期 终止 截止 届满 结束 止|更新 变更 维护 修改 异动|出生 生日|
    编号 号码 编码 代号 代码 序号 单号 字号 文号 号 码|名称 姓名 全称 名字 名|
    类型 类别 种类 性质 属性 分类 别|方式 方法 手段 形式|状态 状况 现状 进度 进展 环节|
    证件 证照 身份证 身分证 凭证 证|信用代码 执照 工商 注册|电话 手机 联系方式|联系 联络 通讯 通信|
    地址 住址 住所 处所 门牌|单位 企业 公司 机构 网点 行|职务 职位 岗位 职称|工作 任职 就职|
    法定代表人 法人 负责人 代表人 经营者 业主|担保 保证 增信 连带|催收 催告 追偿 追收|
    用途 目的 原因 事由 缘由 理由|结果 反馈 回应|来源 渠道 途径|产品 品种|交易 业务 账务|
    记录 明细 流水 历史 日志 台账 列表 清单 一览|信息 资料 情况 概况 档案 要素|基本 基础|
    字典 参数 码表 对照|查询 检索 搜索 查找 筛选 找 搜 查|查看 详情 浏览 打开 调阅 展开 看 阅 视|
    登录 登陆 登入 签到 进入|退出 签退 注销 登出 离开|返回 后退 关闭 收起 回|下一 后一 下页 往后 往下 继续|
    上一 前一 上页 往前|确定 确认|取消 重置|保存 存入 存|暂存 草稿|提交 递交 报送|添加 新增 增加 新建 加 新|
    下载 导出 领取 取|批量 全部 打包 压缩 整|同意 知悉 知道 阅读 愿|密码 口令|验证码 校验码 图形|
    用户 账号 柜员 操作员 员工 工号 人员 行员|原告 申请人 起诉人 起诉方|被告 被申请人 对方 应诉|
    代理 委托 受托|权限 范围|立案 起诉 申请|案件 案|收件 受理 回执|请求 诉求 诉请|材料 文件 手续|法院`
  /** A thing is one of a line at most: a word that says another is not its name, however like it. */
  const RIVALS = `应还 实还|起始 到期|本金 利息 罚息 复利|上一 下一|原告 被告 代理|登录 退出|确定 取消|
    保存 暂存|编号 类型 名称 日期 金额 利率 状态`
  const linesOf = (text) => text.split('|').map((line) => line.trim().split(/\s+/))
  let lexicon
  const lexiconOf = () => {
    const meaning = new Map(linesOf(PARTS).flatMap((line) => line.map((part) => [part, line[0]])))
    const longest = [...meaning.keys()].sort((a, b) => b.length - a.length)
    return {
      meaning,
      parts: new RegExp(`(?=(${longest.join('|')}|.))`, 'gu'),
      rivals: linesOf(RIVALS),
    }
  }
  const bare = (word) =>
    robot.plain(robot.simple(word).replace(/\(.*?\)|\[.*?\]|【.*?】|[%‰]/g, ''))
  /** Known parts, and each other character by itself. Parts may overlap, as in 任职位. */
  const piecesOf = (word) => {
    const pieces = []
    let end = 0
    for (const { index, 1: piece } of bare(word).matchAll((lexicon ??= lexiconOf()).parts)) {
      if (index + piece.length > end) pieces.push(piece)
      end = Math.max(end, index + piece.length)
    }
    return pieces
  }
  const partsOf = (word) => new Set(piecesOf(word).map((part) => lexicon.meaning.get(part) ?? part))
  const overlap = (a, b) => (2 * [...a].filter((one) => b.has(one)).length) / (a.size + b.size || 1)

  /** What values show about their name: [the part that such a name has, the value]. */
  const SHAPES = [
    ['电话', /^(1\d\d[\d*]{4}\d{4}|0\d{2,3}-\d{7,8})$/],
    ['证件', /^\d{3}[\d*]{14}[\dX]$/i],
    ['信用代码', /^[159Y][\dA-Z]\d{6}(?=.*[A-Z].)[\dA-Z]{10}$/],
    ['地址', /[省市区县].*[路街村号室]/],
    ['民族', /^.{1,4}族$/],
    ['密码', /^password$/],
  ]
  const SORTS = [
    ['日期', /^(19|20)\d\d(\d{4}|\D\d\d?\D\d\d?\D?)([ T]\d.*)?$/],
    ['金额', /^\D{0,4}\d[\d,]*\.\d\d\D{0,3}$/],
    ['利率', /^\d\d?\.\d{3,}$|[%‰]$/],
    ['编号', /^(?=.*\d)[\w*-]{8,}$/],
  ]
  const sortOf = (word, value) =>
    /[%‰]/.test(robot.simple(word)) ? '利率' : SORTS.find(([, form]) => form.test(value))?.[0]

  /** From -1 to 1: what the values beside a word say against or for this name. */
  const byValues = (word, { words, type, expected = [] }, values) => {
    const shown = values.map(robot.simple).filter((text) => robot.plain(text))
    if (!shown.length) return 0
    if (shown.some((text) => expected.includes(text))) return 1
    const shape = SHAPES.find(([, form]) => shown.every((text) => form.test(text)))?.[0]
    const isOf = (part) => words.some((one) => one === part || partsOf(one).has(part))
    if (shape) return isOf(shape) ? 0.8 : -0.6
    if (type === '编号' && SHAPES.some(([part]) => isOf(part))) return -0.6
    const sort = sortOf(word, shown[0])
    if (['金额', '日期', '利率'].includes(type)) return sort === type ? 0.5 : -1
    return sort && (sort === type ? 0.4 : -0.7)
  }

  const PART = /表内|表外|本期|当期|往期|上期|非?应计/
  /** Whether the word names only a part of the amount, as 表内欠息 does of 欠息. */
  robot.isPartOf = (word, { words, type }) =>
    type === '金额' && PART.test(word) && robot.same(word.replace(PART, ''), words) > 0

  robot.LIKELY = 45
  /** 0 to 100. name: {words, type, expected}, where expected are values that it is known to have;
   * values: what stands beside or below the word. */
  robot.likeness = (word, name, values = []) => {
    if (robot.isPartOf(word, name)) return 0
    const [parts, letters] = [partsOf(word), new Set(bare(word))]
    const names = name.words.filter((one) => !one.startsWith('css='))
    const theirs = names.map(partsOf)
    const has = (part) => theirs.some((one) => one.has(part))
    const best = Math.max(
      0,
      ...names.map(
        (one, i) => 0.7 * overlap(parts, theirs[i]) + 0.3 * overlap(letters, new Set(bare(one))),
      ),
    )
    const known = [...parts].filter(has).length / (parts.size || 1)
    const isRival = lexicon.rivals.some(
      (line) =>
        line.some((part) => parts.has(part) && !has(part)) &&
        line.some((part) => !parts.has(part) && has(part)) &&
        !(line.includes('编号') && line.some((part) => parts.has(part) && has(part))),
    )
    const said = 0.75 * best + 0.25 * known
    const shown = byValues(word, name, values) ?? 0
    const score = shown > 0 ? said + 0.6 * shown * (1 - said) : said * (1 + 0.8 * shown)
    return Math.round(100 * score * (isRival && shown < 1 ? 0.4 : 1))
  }

  /** For each name the offers ({word, values, weight}) with their score, the best first. A word that
   * suits another of the names better sinks by half of the difference. */
  robot.likeliest = (names, offers) => {
    const scores = names.map((name) =>
      offers.map(({ word, values, weight = 1 }) => weight * robot.likeness(word, name, values)),
    )
    const most = offers.map((_, at) => Math.max(...scores.map((row) => row[at])))
    return scores.map((row) =>
      offers
        .map((offer, at) => ({ ...offer, score: Math.round(row[at] - (most[at] - row[at]) / 2) }))
        .sort((a, b) => b.score - a.score),
    )
  }

  /** What is left of a word between the parts of two characters or more that screens use: of 客户张三
   * it is ['', '张三']. One piece: it has no such part, as names of people have none. */
  robot.strangeParts = (word) =>
    piecesOf(word)
      .map((piece) => ([...piece].length > 1 ? '|' : piece))
      .join('')
      .split('|')
})((window.__robot ??= {}))

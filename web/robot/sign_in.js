// What a system says against a password.
;((robot) => {
  const OF_PASSWORD =
    /(密码|口令)(?:(?!验证码)[^。，,]){0,6}(错误(?!时间|次数\W*\d)|不正确|不对|有误|不符|不匹配|无效|(?<![后将即])(过期|失效)|已经?到期)/
  const OF_ACCOUNT = /(账号|帐号|用户|柜员|操作员)名?(已经?|被|已被)?(锁定|冻结|停用|禁用|不存在)/
  const IN_ENGLISH =
    /bad credentials|(invalid|wrong|incorrect) (user\w* or )?password|password (has |is )?(expired|incorrect)/i
  const LONGEST = 80

  /** It may as well be the captcha that was wrong. */
  const isRefusal = (line) =>
    [OF_PASSWORD, OF_ACCOUNT, IN_ENGLISH].some((words) => words.test(line)) &&
    !/验证码/.test(line) &&
    line.length <= LONGEST
  const refusalsIn = (texts) =>
    texts
      .flatMap((text) => (text ?? '').split(/[\n\t"<>]/))
      .map((line) => line.trim())
      .filter(isRefusal)
  const shown = () => robot.documents().map((root) => root.innerText)
  const unescaped = (text) =>
    text.replace(/\\u([\da-f]{4})/gi, (_, code) => String.fromCharCode(parseInt(code, 16)))

  /** A password was typed. What the page says by now, such as 密码错误五次将被锁定, is no answer. */
  robot.willSignIn = () => {
    robot.answers = []
    return refusalsIn(shown())
  }
  /** {hints, said, isSigningIn}: the system's words against the password since, where it has any; ''
   * where it only asks for it anew. said: by dialogues. */
  robot.refusal = ({ hints, said, isSigningIn }) => {
    const heard = [...said, ...(robot.answers ?? []).map(unescaped)]
    const [words] = [
      ...refusalsIn(heard),
      ...refusalsIn(shown()).filter((line) => !hints.includes(line)),
    ]
    const asksAnew = robot
      .roots()
      .flatMap((root) => [...root.querySelectorAll('input[type=password]')])
      .some((el) => robot.isShown(el) && !el.value)
    return { refusal: words ?? (isSigningIn && asksAnew && robot.isSettled() ? '' : null) }
  }
})((window.__robot ??= {}))

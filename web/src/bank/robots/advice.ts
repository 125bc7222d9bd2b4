import type { Schemas } from './words'

/** What a person can do about a task that stopped, by how its last step ended. */
const ADVICE: Record<string, string> = {
  GZ_MISSING:
    '页面上没有要找的按钮、标签或表格。先看截图：系统改了叫法，请运维人员把新的叫法添进词典，再重新开始。急用的内容，可以在诉讼的“当事人”里手工填写。',
  GZ_DENIED: '系统不让登录或者把机器人退了出来。请核对机器人在这个系统的账号和密码，再重新开始。',
  GZ_BUSY: '没有人回答机器人的提问。有人在的时候重新开始，它会再问一次。',
  GZ_MALFORMED: '网站报错，或者流程里的这一步不合适。看截图和这一行，处理以后重新开始。',
  GZ_IO: '浏览器几次中断。请管理员看机器人所在的机器，再重新开始。',
}

export const adviceOf = (run: Schemas['RobotRun']): string => {
  return (
    ADVICE[run.steps.at(-1)?.end ?? ''] ??
    '核对以后可以重新开始，从最近的安全点接着办；不用办的就按“不办了”。'
  )
}

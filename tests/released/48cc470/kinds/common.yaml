# 各类别共有的六项事实 (人民法院在线诉讼规则第十八条)：来源、生成机制、存储、公证、见证、佐证。
# 类别写 common: true 即有。存储与见证由本系统填写；来源不给出的，由映射的 constants 填写。
fields:
  - {name: source_system, label: 来源系统, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: collected_by, label: 采集人或采集程序编号, type: text, max: 64, class: C1, mask: none, required: false}
  - {name: gen_mechanism, label: 生成机制, type: enum, choices: [自动, 人工, 机器人, 图像识别], class: C1, mask: none, required: false}
  - {name: collected_at, label: 采集时间, type: time, class: C1, mask: none, required: false}
  - {name: storage, label: 存储, type: text, max: 200, class: C1, mask: none, required: false, derived: true}
  - {name: notarisation, label: 公证, type: text, max: 200, class: C1, mask: none, required: false}
  - {name: witness, label: 见证, type: text, max: 200, class: C1, mask: none, required: false, derived: true}
  - {name: corroboration, label: 佐证, type: text, max: 500, class: C1, mask: none, required: false}

# 存证类别：当事人提交的证据。由法院存证，只证明法院收到以后文件未被改动。
kind: party.exhibit
label: 当事人提交的证据
basis: duty
legal_ground: 个人信息保护法第十三条第一款第三项 (履行法定职责所必需)；民事诉讼法第六十七条
consent: none
late_after: 3600
retention_days: 10950
fields:
  - {name: occurred_at, label: 法院收到时间, type: time, class: C1, mask: none, required: true}
  - {name: file/1, label: 证据文件, type: file, class: C2, mask: hidden, required: true}

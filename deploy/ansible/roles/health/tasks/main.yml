- name: Wait until this machine's part of the system works
  ansible.builtin.command:
    argv: "{{ ['/usr/bin/python3', '-', guzheng_address] + health_options }}"
    stdin: "{{ lookup('file', 'health.py') }}"
  register: health_seen
  when: guzheng_has_chain
  changed_when: false

- name: Report the result
  run_once: true # noqa run-once[task]
  block:
    - name: Show what needs attention
      ansible.builtin.debug: {msg: "{{ health_warnings }}"}
      when: health_warnings | length > 0

    - name: Fail if the system does not work
      ansible.builtin.fail:
        msg: "{{ ['各步骤已执行，但系统不能正常工作。请排除下列故障，再执行 configure.yml 确认。'] + health_faults }}"
      when: health_faults | length > 0

    - name: Show the next step
      ansible.builtin.debug:
        msg: >-
          {{ '部分完成。' ~ health_absent | join('、') ~ ' 无法连接或已被排除，其配置可能落后；恢复后请立即执行 configure.yml。'
             if health_absent else
             '尚未完成。请把 exchange 目录发给其他成员，收到' ~ health_missing[0] ~ '后放入该目录，再执行一次。'
             if health_missing else
             '尚未完成。已连接的节点不足，联盟链尚未出块。请把 exchange 目录发给其他成员，待其加入后再执行一次。'
             if health_reports | selectattr('is_founding') | list else
             ('升级完成。' if health_is_upgrade | default(false) else '部署完成。其他成员尚未完成的，请把 exchange 目录发给他们。')
             ~ ('另请处理上面以 ! 开头的事项。' if health_warnings else '') }}

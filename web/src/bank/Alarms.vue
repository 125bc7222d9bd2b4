<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import TextWithUntranslatedNames from '../common/TextWithUntranslatedNames.vue'
import { hasPermission } from '../common/session'
import AlarmMetrics from './alarms/AlarmMetrics.vue'
import StandbyStatus from './alarms/StandbyStatus.vue'
import {
  alarms,
  fetchAlarms,
  pollAlarms,
  hasAlarmsMenuEntry,
  alarmLoadError,
} from './alarms/current-alarms'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import EventHistory from './ui/EventHistory.vue'
import Worklist from './ui/Worklist.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, Values } from './ui/types'

/**
 * This page shows each alarm's cause, who must act, and what was done. The URL parameter `?code=`
 * selects an alarm, and notification messages link to it.
 */
void fetchAlarms()
pollAlarms(() => !hasAlarmsMenuEntry())
const route = useRoute()
/**
 * Whether the user is a system operator. Only operators see an alarm's code, because their manual
 * and monitoring tools refer to alarms by code.
 */
const isOperator = hasPermission('backup')
const COMMAND = /([a-z][\w/-]*(?: [a-z-]+)*)/
const all = computed(() => alarms.value?.groups.flatMap((group) => group.items) ?? [])
const chosen = ref<string>()
const selectedKey = computed({
  get: () => chosen.value ?? all.value.find((one) => one.code === route.query.code)?.key,
  set: (key) => (chosen.value = key),
})

/**
 * The result message of the last action. It is shown above the list, because the action may remove
 * the alarm from the list.
 */
const statusMessage = ref('')
const recordAlarmHandling = async (action: PageAction, values: Values) => {
  statusMessage.value = (await sendAction('/api/alarms/note', action, values)).says ?? ''
  await fetchAlarms()
}
</script>

<template>
  <EmptyState
    v-if="!alarms && alarmLoadError"
    kind="error"
    title="告警加载失败"
    :says="alarmLoadError"
  />
  <EmptyState v-else-if="!alarms" kind="loading" />
  <template v-else>
    <PageHeader :title="alarmLoadError ? '当前状态未知' : alarms.title">
      红色告警须立即电话通知，橙色当日处理，黄色一周内处理。<template v-if="!alarms.is_told"
        >尚未配置邮件或群消息：无人查看本页时，告警不会通知任何人。</template
      >
    </PageHeader>
    <p v-if="alarmLoadError" class="above urgent" role="alert">
      {{ alarmLoadError }}。以下为上次加载的内容。
    </p>
    <p v-if="statusMessage" class="above" role="status">
      <StatusBadge tone="ok" plain class="said">{{ statusMessage }}</StatusBadge>
    </p>
    <div class="stack">
      <Worklist v-if="all.length" v-model="selectedKey" :groups="alarms.groups" label="告警">
        <template #default="{ item }">
          <article class="panel">
            <section>
              <div class="name">
                <h2>{{ item.title }}</h2>
                <StatusBadge :tone="item.tone" class="said">{{ item.state }}</StatusBadge>
              </div>
              <dl class="pairs">
                <dt>处理人</dt>
                <dd>{{ item.who }}</dd>
                <dt>下一环节</dt>
                <dd><TextWithUntranslatedNames :text="item.next" :names="COMMAND" /></dd>
              </dl>
              <ActionButtons
                v-if="item.acts.length"
                :key="item.key"
                :acts="item.acts"
                :about="item.key"
                :run="recordAlarmHandling"
              />
            </section>
            <section>
              <dl class="pairs">
                <template v-for="{ name, says } in item.facts" :key="name">
                  <template v-if="says !== item.code">
                    <dt>{{ name }}</dt>
                    <dd>{{ says }}</dd>
                  </template>
                  <template v-else-if="isOperator">
                    <dt>{{ name }}</dt>
                    <dd>
                      <code>{{ says }}</code>
                    </dd>
                  </template>
                </template>
              </dl>
            </section>
            <section><EventHistory :events="item.story" /></section>
          </article>
        </template>
      </Worklist>
      <StandbyStatus v-if="alarms.pair" :pair="alarms.pair" />
      <AlarmMetrics :indicators="alarms.indicators" />
    </div>
  </template>
</template>

<style scoped>
.above {
  margin-bottom: var(--s4);
}
.stack {
  grid-template-columns: minmax(0, 1fr);
}
article > section {
  display: grid;
  gap: 14px;
  padding: 14px 18px;
  overflow-wrap: anywhere;
}
article > section + section {
  border-top: 1px solid var(--line);
}
.name {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.name .said,
.above .said {
  white-space: normal;
}
</style>

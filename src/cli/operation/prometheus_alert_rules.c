#include "cli/operation/prometheus_alert_rules.h"

#include <stdio.h>

#include "compliance/alarm_state_machine.h"

/* A PromQL query for the machines that were part of an active/standby pair in the last 30 days. */
#define PAIR_MACHINES "last_over_time(guzheng_pair_served[30d])"

/* Prometheus templates have no lookup tables, so each alarm code becomes an `if` branch. */
static void print_message_template_per_alarm(const char *key,
                                             const char *(*text_of)(const struct alarm_row *row))
{
    printf("          %s: >-\n", key);
    for (enum alarm_code c = 0; c < ALARM_CODES; c++)
        printf("            {{- %sif eq $labels.code \"%s\" }}%s\n", c == 0 ? "" : "else ",
               alarm_row_of(c)->code, text_of(alarm_row_of(c)));
    puts("            {{- else }}{{ $labels.code }}{{ end }}");
}

static const char *message_of_alarm(const struct alarm_row *row)
{
    return row->sentence;
}

static const char *remedy_of_alarm(const struct alarm_row *row)
{
    return row->remedy;
}

static const char *responsible_role_of_alarm(const struct alarm_row *row)
{
    return alarm_responsible_role_name(row->actor);
}

/* Prints the labels of a Prometheus alert about a dead process, which cannot raise an alarm
 * itself. */
static void print_labels_of_process_down_alert(const char *summary, const char *description)
{
    const struct alarm_row *row = alarm_row_of(ALARM_PROCESS_GONE);
    printf("        labels:\n"
           "          code: %s\n"
           "          level: %s\n"
           "          who: %s\n"
           "        annotations:\n"
           "          summary: %s\n"
           "          description: %s\n",
           row->code, alarm_level_name(row->level), responsible_role_of_alarm(row), summary,
           description);
}

/* Prints the Prometheus alert for an active/standby pair in which neither server is serving. If
 * only one is down, the other raises its own alarm (standby_away or unplanned_takeover). For an
 * unreachable server, its earlier metrics tell which pair it belongs to. The alert fires only after
 * a minute, so that a normal takeover does not trigger it. */
static void print_no_active_server_alert(const char *job)
{
    printf("      - alert: GuzhengNoActiveMachine\n"
           "        expr: max by (job, pair) (guzheng_pair_served{job=\"%s\"}"
           " or (0 * " PAIR_MACHINES " and on (job, instance) up{job=\"%s\"} == 0)) == 0\n"
           "        for: 1m\n",
           job, job);
    print_labels_of_process_down_alert("主备两台机器均未提供服务",
                                       "在任一台上执行 guzheng pair，并查看两台机器的服务和日志");
}

void alarm_rules_print(const char *job)
{
    const struct alarm_row *gone = alarm_row_of(ALARM_PROCESS_GONE);
    puts("# Written by guzheng alarm rules. Route by the labels level and who.\n"
         "groups:\n"
         "  - name: guzheng\n"
         "    rules:\n"
         "      - alert: GuzhengAlarm\n"
         "        expr: guzheng_alarm == 1\n"
         "        labels:");
    print_message_template_per_alarm("who", responsible_role_of_alarm);
    puts("        annotations:");
    print_message_template_per_alarm("summary", message_of_alarm);
    print_message_template_per_alarm("description", remedy_of_alarm);
    printf("      - alert: GuzhengProcessGone\n"
           "        expr: up{job=\"%s\"} == 0 unless on (job, instance) " PAIR_MACHINES "\n",
           job);
    print_labels_of_process_down_alert(gone->sentence, gone->remedy);
    puts("      - alert: GuzhengAlarmsStale\n"
         "        expr: time() - guzheng_alarms_timestamp_seconds > 60");
    print_labels_of_process_down_alert(gone->sentence, gone->remedy);
    print_no_active_server_alert(job);
}

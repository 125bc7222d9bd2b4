#include "cli/print_alarm.h"

#include <stdio.h>
#include <string.h>

#include "base/beijing.h"
#include "cli/shown_text.h"

enum alarm_line_prefix alarm_line_prefix_of(const struct alarm *a)
{
    const struct alarm_row *row = alarm_row_of(a->code);
    const bool is_for_operator = row->actor == ALARM_FOR_OPERATOR || row->level == ALARM_RED;
    if (a->code == ALARM_PUBLISH_SLOW || a->code == ALARM_PAGE_SLOW || a->code == ALARM_CPU_BUSY)
        return ALARM_PREFIX_PLAIN;
    if (strcmp(a->subject, "compared_seconds") == 0) return ALARM_PREFIX_PLAIN;
    return a->cause >= ALARM_ORANGE && is_for_operator ? ALARM_PREFIX_ACTION_NEEDED
                                                       : ALARM_PREFIX_PLAIN;
}

static void print_beijing_time(const char *prefix, struct time t)
{
    char text[TIME_TEXT_SIZE];
    time_encode(t, BEIJING_MINUTES, text);
    printf("%s%.10s %.8s", prefix, text, text + sizeof "2026-11-25T" - 1);
}

static const char *how_to_clear_alarm_hint(const struct alarm *a)
{
    if (alarm_ends_when_acknowledged(a)) return "；处理后用 guzheng alarm note 登记";
    if (a->is_relayed && alarm_row_of(a->code)->ending == ALARM_ENDS_NOTED)
        return "；处理后在该进程上用 guzheng alarm note 登记";
    return alarm_survives_restart(a) ? "；全量比对无差异时结束" : "";
}

void alarm_print_line(const struct alarm *a)
{
    const struct alarm_row *row = alarm_row_of(a->code);
    printf("%s[%s] %s%s", alarm_line_prefix_of(a) == ALARM_PREFIX_ACTION_NEEDED ? "! " : "告警    ",
           alarm_level_label(a->level), row->sentence, a->subject[0] == 0 ? "" : "：");
    print_terminal_safe_text(a->subject);
    print_beijing_time("（自 ", a->since);
    if (a->noted_at.s != 0) {
        print_beijing_time("；", a->noted_at);
        putchar(' ');
        print_terminal_safe_text(a->noted_by);
        printf("%s已登记处理", a->noted_by[0] == 0 ? "" : " ");
    }
    if (a->cause == ALARM_NONE) printf("）。原因已消除，即将结束");
    else printf("）。%s%s", row->remedy, how_to_clear_alarm_hint(a));
    printf(" code=%s\n", row->code);
}

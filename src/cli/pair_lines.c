#include "cli/pair_lines.h"

#include <stdio.h>

#include "host/json_type_conversions.h"

void pair_lines_print(const json_t *report, const char *padding)
{
    JSON_EACH(line, json_object_get(report, "lines"))
        printf("%s  %s%s\n", json_member_str(line, "name"), padding, json_member_str(line, "says"));
}

bool pair_lines_print_verdict(const json_t *report)
{
    const bool is_ready = json_member_bool(report, "is_ready");
    if (is_ready) puts("备机就绪");
    else printf("! %s\n", json_member_str(report, "trouble"));
    return is_ready;
}

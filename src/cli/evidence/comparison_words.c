#include "cli/evidence/comparison_words.h"

#include <stdio.h>
#include <string.h>

#include "cli/json_member.h"

bool comparison_was_alone(const json_t *result)
{
    const long long silent = member_number(result, "silent");
    return silent > 0 && silent == member_number(result, "witnesses");
}

void comparison_print_verdict(const json_t *result)
{
    const long long differences = member_number(result, "differences");
    const long long silent = member_number(result, "silent");
    const long long behind = member_number(result, "behind");
    const long long whole = member_number(result, "witnesses") - silent - behind;
    const bool      is_sample = strcmp(member_text(result, "extent"), "full") != 0;
    if (differences > 0) printf("比对不一致：%lld 处差异", differences);
    else if (comparison_was_alone(result))
        printf("没有与法院比对：各家法院都没有应答。本行的库与日志之间没有差异");
    else if (silent + behind == 0)
        printf("%s", is_sample ? "抽到的部分没有差异，其余没有比对" : "比对一致：没有差异");
    else {
        printf("%s", is_sample ? "抽到的部分" : "");
        if (whole > 0) printf("与 %lld 家法院一致", whole);
        else printf("没有发现差异");
        if (behind > 0) printf("，%lld 家的副本还不全，缺的部分没有比对", behind);
        if (silent > 0) printf("，%lld 家没有比对", silent);
    }
}

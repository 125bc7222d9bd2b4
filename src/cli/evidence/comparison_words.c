#include "cli/evidence/comparison_words.h"

#include <stdio.h>
#include <string.h>

#include "core/self_signed.h"
#include "host/json_type_conversions.h"

bool comparison_was_alone(const json_t *result)
{
    const long long silent = json_member_int(result, "silent");
    return silent > 0 && silent == json_member_int(result, "witnesses");
}

void comparison_print_verdict(const json_t *result)
{
    const long long differences = json_member_int(result, "differences");
    const long long silent = json_member_int(result, "silent");
    const long long behind = json_member_int(result, "behind");
    const long long whole = json_member_int(result, "witnesses") - silent - behind;
    const bool      is_sample = strcmp(json_member_str(result, "extent"), "full") != 0;
    if (differences > 0) printf("比对不一致：%lld 处差异", differences);
    else if (json_member_int(result, "witnesses") == 0)
        printf("%s数据库与账本之间无差异。" SELF_SIGNED_LABEL, is_sample ? "抽样部分的" : "");
    else if (comparison_was_alone(result))
        printf("未与法院比对：各法院均无响应。本行的数据库与日志之间无差异");
    else if (silent + behind == 0)
        printf("%s", is_sample ? "抽样部分无差异，其余未比对" : "比对一致：无差异");
    else {
        printf("%s", is_sample ? "抽样部分" : "");
        if (whole > 0) printf("与 %lld 家机构一致", whole);
        else printf("未发现差异");
        if (behind > 0) printf("，%lld 家的副本不完整，缺少的部分未比对", behind);
        if (silent > 0) printf("，%lld 家未比对", silent);
    }
}

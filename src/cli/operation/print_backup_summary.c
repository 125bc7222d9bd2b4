#include "cli/operation/print_backup_summary.h"

#include <stdio.h>

#include "base/time.h"
#include "host/host.h"
#include "host/json_type_conversions.h"

enum { KIB = 1024, CLOCKS_APART_S = 5 * 60 };

void backup_print_summary(const json_t *backup)
{
    const char     *made = json_member_str(backup, "made_at");
    const long long kib = (json_member_int(backup, "bytes") + KIB - 1) / KIB;
    const bool      is_large = kib >= 10 * KIB;
    struct time     made_at;
    printf("  %s (%s)，截至 %.10s %.8s；%lld 个文件，%lld %s",
           json_member_str(backup, "organisation"), json_member_str(backup, "role"), made,
           made + (made[0] == 0 ? 0 : sizeof "2026-12-31"), json_member_int(backup, "files"),
           is_large ? kib / KIB : kib, is_large ? "MiB" : "KiB");
    if (json_member_int(backup, "generation") > 0)
        printf("；主密钥第 %lld 代", json_member_int(backup, "generation"));
    printf("\n  清单摘要 (SM3) %s\n", json_member_str(backup, "sum"));
    if (time_decode(bytes_str(made), &made_at) == GZ_OK &&
        made_at.s > clock_now().s + CLOCKS_APART_S)
        puts(
            "  注意：该备份的日期在未来，生成时或现在的时钟有误；请校准时钟，确认它是否为最新的备份");
    if (json_member_bool(backup, "needs_object_store"))
        puts("  对象存储中的原件不在备份和备份流水中：检验和恢复均需读取该存储桶，须另行保护");
}

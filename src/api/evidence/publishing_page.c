#include "api/evidence/publishing_page.h"

/* The texts of the banner that tells staff why new records are no longer written to the blockchain.
 * Staff cannot fix the problem, so each text says who can and where the instructions are. */
static const struct blockchain_outage_banner {
    const char *name, *title, *remedy;
} banners[] = {
    [PUBLISHING_COPY] = {"copy", "新记录暂不能完成存证：本行数据由旧副本恢复",
                         "如原实例仍在运行，两者同时写入将导致账本永久分叉。"
                         "请运维人员先关停旧机器，再按部署手册的“从备份恢复银行进程”确认"},
    [PUBLISHING_BEHIND] =
        {"behind", "新记录暂不能完成存证：数据库落后于账本",
         "请运维人员恢复更新的备份；如无更新的备份，按部署手册的“从备份恢复银行进程”接续"},
    [PUBLISHING_REFUSED] = {"refused", "新记录暂不能完成存证：账本拒绝本行的交易",
                            "请运维人员按银行进程日志中 publish 的 alarm 排除故障，再重启进程"}};

static enum gz_err get_blockchain_outage_banner(void *ctx, struct page_call *, json_t **answer)
{
    const struct publishing_page          *p = ctx;
    const enum publishing_stop             stop = p->stop(p->ctx);
    const struct blockchain_outage_banner *w = &banners[stop];
    if (stop == PUBLISHING_GOES_ON) *answer = json_pack("{s:n}", "stop");
    else
        *answer = json_pack(
            "{s:{s:s, s:s, s:s, s:s}}", "stop", "cause", w->name, "title", w->title, "effect",
            "数据接收不受影响，已接收的记录不会丢失，恢复后自动完成存证。", "remedy", w->remedy);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route publishing_page_routes[] = {
    {"GET /api/publishing", get_blockchain_outage_banner},
};
const size_t publishing_page_routes_n = COUNT_OF(publishing_page_routes);

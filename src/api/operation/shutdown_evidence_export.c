#include "api/operation/shutdown_evidence_export.h"

#include "api/embedded_web_files.h"
#include "api/socket_command_helpers.h"
#include "app/operation/service_shutdown_export.h"
#include "app/operation/service_shutdown_notice.h"
#include "app/verify/policy_history.h"
#include "base/refusal.h"
#include "base/text.h"
#include "document/self_checking_evidence_page.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/exit_customer.h"

/* Returns e, and appends the sentence to *why if e equals `expected`. */
static enum gz_err add_message_if_error_matches(enum gz_err e, enum gz_err expected,
                                                const char *sentence, struct buf *why)
{
    if (e == expected) TRY(buf_add_str(why, sentence));
    return e;
}

static enum gz_err load_shutdown_package_inputs(struct shutdown_package_inputs *p, struct buf *why)
{
    const struct bank *bank = p->bank;
    TRY(add_message_if_error_matches(service_shutdown_write_notice(bank, p->db, &p->notice),
                                     GZ_MISSING, "本服务没有退出计划，因此没有证据包。", why));
    TRY(add_message_if_error_matches(
        web_files_read_uncompressed(SELF_CHECKING_TEMPLATE, &p->html_template), GZ_MISSING,
        "本程序编译时未包含网页，无法生成证据包。请改用完整的安装包。", why));
    return policy_of_log_write(bank->log, bank->origin, bank->policy_text, &p->trust_policy);
}

static enum gz_err export_all_evidence_packages(const struct bank               *bank,
                                                const struct process_to_back_up *sealing,
                                                const char *folder, json_t **report,
                                                struct buf *why)
{
    if (folder[0] != '/') return GZ_MALFORMED;
    DB_SESSION(db, bank->pool);
    DEFER(shutdown_package_inputs_fini) struct shutdown_package_inputs p = {.bank = bank, .db = db};
    TRY(load_shutdown_package_inputs(&p, why));
    if (sealing->readers.keys_n == 0)
        return refuse(why, GZ_CONFLICT,
                      "导出的文件只能由保管人打开。请配置 keeper_keys，再重启银行进程。");
    enum gz_err e = witness_clock_is_trusted(bank->clock)
                        ? service_shutdown_write_export(&p, sealing, folder, report)
                        : GZ_BUSY;
    e = add_message_if_error_matches(
        e, GZ_BUSY, "新记录尚未处理完，或时钟尚不可信。请查看 guzheng status 后重试。", why);
    return add_message_if_error_matches(
        e, GZ_IO, "读写失败。请确认银行进程可以写入该目录，且磁盘空间充足。", why);
}

enum gz_err shutdown_export_handle_request(const struct procedure_route_context *route_context,
                                           const struct process_to_back_up      *sealing,
                                           const struct http_request *r, struct http_reply *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *request = json_parse(r->body);
    DEFER(json_unref) json_t  *report = NULL;
    struct routed              found;
    TRY(route_enter(AT_BANK_SOCKET, r, ROLE_NOBODY, &found));
    const enum gz_err e = export_all_evidence_packages(
        route_context->bank, sealing, json_member_str(request, "folder"), &report, &why);
    if (e == GZ_OK) route_context->on_recorded(route_context->ctx);
    return command_write_reply(e, report, &why, reply);
}

static enum gz_err get_customer_evidence_package(void *ctx, struct page_call *call, json_t **)
{
    const struct bank            *bank = ((struct procedure_route_context *)ctx)->bank;
    uint8_t                       person[PERSON_HASH_SIZE];
    bool                          is_partial;
    struct shutdown_notice_counts customer_counts;
    DB_SESSION(db, bank->pool);
    DEFER(shutdown_package_inputs_fini) struct shutdown_package_inputs p = {
        .bank = bank, .db = db, .is_for_phone = true};
    TRY(text_from_hex(bytes_str(call->who.name), person, sizeof person));
    TRY(count_customers_by_shutdown_notice_state(db, person, &customer_counts));
    /* Refuse customers who have not yet been notified of the service's shutdown. The package
     * contains that notice, which is confidential until sent. */
    TRY(add_message_if_error_matches(
        customer_counts.unsent == customer_counts.customers_n ? GZ_MISSING : GZ_OK, GZ_MISSING,
        "您没有收到服务终止的通知，因此没有证据包。", &call->why));
    TRY(load_shutdown_package_inputs(&p, &call->why));
    TRY(add_message_if_error_matches(
        service_shutdown_write_customer_package(&p, person, &call->reply->body, &is_partial),
        GZ_BUSY, "您有新的记录正在存证，请稍后再下载。", &call->why));
    call->reply->status = 200;
    call->reply->content_type = "application/octet-stream";
    return buf_add_str(&call->reply->fields,
                       "Content-Disposition: attachment; filename=guzheng-evidence.html\r\n");
}

const struct page_route exit_package_routes[] = {
    {"GET /phone/api/exit/package", get_customer_evidence_package}};
const size_t exit_package_routes_n = COUNT_OF(exit_package_routes);

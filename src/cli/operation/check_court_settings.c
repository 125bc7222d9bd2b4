#include <string.h>

#include "app/court/case_system/case_feed.h"
#include "app/court/court_filing_rules.h"
#include "base/beijing.h"
#include "cli/operation/check_remote_addresses.h"
#include "cli/operation/check_key_settings.h"
#include "cli/operation/check_paths_and_ports.h"
#include "cli/operation/config_checks_by_process.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/host.h"
#include "process/court_config.h"

enum { KEY_NOTICE_DAYS = 30 };

static void check_one_admitted_filer_key(const struct config_check_context *item)
{
    struct admitted_filer_key a = {0};
    if (config_is_refused(item->config, "key")) return;
    if (court_read_admitted_filer(item->config, &a) != GZ_OK) {
        check_report_add_problemf(
            item, CHECK_ERROR, "key",
            "该项的公钥或日期不可用：请填入 keygen --purpose http 的输出，日期格式为 2026-12-31");
        return;
    }
    const int64_t last = date_to_days(a.key.valid_until);
    const int64_t left = last - date_to_days(date_in_beijing(clock_now()));
    if (last < date_to_days(a.key.valid_from))
        check_report_add_problemf(item, CHECK_ERROR, "last_day",
                                  "早于 first_day，该公钥没有有效期间：请改正");
    else if (left < KEY_NOTICE_DAYS)
        check_report_add_problemf(item, CHECK_WARNING, "last_day",
                                  "%s 的该公钥%s：请登记新公钥，或延长有效期", a.key.key.name,
                                  left < 0 ? "已过期" : "将在 30 天内过期");
    if (a.callback_url[0] != 0 &&
        !bytes_starts(bytes_str(a.callback_send_url), BYTES_LIT("http://")))
        check_report_add_problemf(item, CHECK_ERROR, "call_back",
                                  "通知只经 http:// 发出：请在 call_back_by 填写本机网关的地址");
    if (a.callback_url[0] != 0) check_report_mark_as_skipped(item, "申请人的回调地址");
}

static void check_all_admitted_filer_keys(const struct config_check_context *c)
{
    const size_t n = config_count(c->config, "filers");
    if (n == 0 && !config_is_refused(c->config, "filers"))
        check_report_add_problemf(c, CHECK_WARNING, "filers",
                                  "未准入任何申请人：请填写银行的请求签名公钥");
    for (size_t i = 0; i < n; i++) {
        const struct config_check_context item = check_context_for_list_item(c, "filers", i);
        check_one_admitted_filer_key(&item);
    }
    check_report_mark_as_checked(c, "准入名单");
}

static void check_party_sign_in_settings(const struct config_check_context *c)
{
    struct identity_provider_keys keys;
    const struct config_error     defect = court_read_defendant_portal_settings(c->config, &keys);
    if (defect.setting != NULL)
        check_report_add_problemf(c, CHECK_ERROR, defect.setting, "%s", defect.message);
}

static void check_filing_rules_file(const struct config_check_context *c)
{
    DEFER(court_rules_close) struct court_filing_rule_versions *rules = NULL;
    DEFER(buf_fini) struct buf                                  why = {0};
    if (get_valid_setting_text(c, "policies")[0] == 0) return;
    check_report_add_if_error(c, "policies",
                              court_rules_open(get_valid_setting_text(c, "policies"), &rules, &why),
                              &why, "请按 docs/ops/court-rules.md 改正");
    check_report_mark_as_checked(c, "受理规则");
}

static void check_case_system_feed(const struct config_check_context *c,
                                   const struct case_system_config   *system)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    DEFER(buf_fini) struct buf                  why = {0};
    enum gz_err                                 e = http_client_new(&http);
    if (e == GZ_OK)
        e = case_feed_check(system,
                            (struct case_system_call_options){http, CHECK_ANSWER_MS, .why = &why});
    if (e == GZ_OK) check_report_mark_as_checked(c, "办案系统的流程节点查询");
    else
        check_report_add_problemf(
            c, e == GZ_BUSY ? CHECK_UNREACHABLE : CHECK_ERROR, "case_system_url",
            "无法读取流程节点，%.*s：请检查办案系统，核对 case_system_key 和对照文件", (int)why.n,
            why.n > 0 ? (const char *)why.p : "");
}

static void check_case_management_system_settings(const struct config_check_context *c)
{
    DEFER(case_system_config_fini) struct case_system_config system = {0};
    DEFER(buf_fini) struct buf                               why = {0};
    const char *url = get_valid_setting_text(c, "case_system_url");
    DEFER(court_rules_close) struct court_filing_rule_versions *rules = NULL;
    if (url[0] == 0) return;
    /* An error is ignored, because check_filing_rules_file reports errors in the court's rules. */
    (void)court_rules_open(get_valid_setting_text(c, "policies"), &rules, &why);
    why.n = 0;
    const enum gz_err e =
        case_system_load_config(url, get_valid_setting_text(c, "case_system"),
                                get_valid_setting_text(c, "case_system_key"), rules, &system, &why);
    check_report_add_if_error(c, "case_system", e, &why,
                              "请核对 case_system 和 case_system_key (docs/ops/court-rules.md)");
    check_report_mark_as_checked(c, "案件系统的对应关系");
    if (!check_base_url(c, "case_system_url")) return;
    const size_t silent_n = json_array_size(c->problems[CHECK_UNREACHABLE]);
    check_peer_responds(c, "case_system_url", PEER_ANY, NULL);
    if (e == GZ_OK && !c->is_offline && json_array_size(c->problems[CHECK_UNREACHABLE]) == silent_n)
        check_case_system_feed(c, &system);
}

static void check_node_or_log_mirror_urls(const struct config_check_context *c,
                                          const struct genesis              *g)
{
    const bool is_chain = get_valid_setting_text(c, "node_url")[0] != 0;
    const bool is_log = get_valid_setting_text(c, "mirror_url")[0] != 0 &&
                        get_valid_setting_text(c, "log_url")[0] != 0;
    if (is_chain == is_log)
        check_report_add_problemf(
            c, CHECK_ERROR, is_chain ? "node_url" : "mirror_url",
            "未指定链的读取来源：请填写 node_url，或者 mirror_url 与 log_url，二者选一");
    check_node_urls_respond(c, g);
    check_peer_responds(c, "mirror_url", PEER_WITNESS, g);
    check_peer_responds(c, "log_url", PEER_LOG, g);
}

static void check_court_platform_base_url(const struct config_check_context *c)
{
    const struct bytes base = bytes_str(get_valid_setting_text(c, "base_url"));
    const bool         has_scheme =
        bytes_starts(base, BYTES_LIT("https://")) || bytes_starts(base, BYTES_LIT("http://"));
    if (base.n > 0 && (!has_scheme || bytes_ends(base, BYTES_LIT("/"))))
        check_report_add_problemf(
            c, CHECK_ERROR, "base_url",
            "申请人的签名将无法通过验证：请写成 https://court.example，结尾不带 /");
}

/* The platform reads every paper that a judge or clerk registers. */
static void check_pdf_tools(const struct config_check_context *c)
{
    const enum pdf_tool_lack lack = pdf_tool_find_lack();
    struct config_problem    problem = {.file = bytes_str(c->path), .setting = ""};
    if (lack == PDF_TOOL_LACKS_PROGRAMS) {
        problem.cause = BYTES_LIT("本机缺少读取 PDF 的程序，无法登记法院的文书");
        problem.remedy = BYTES_LIT("请安装 poppler-utils 和 poppler-data");
        check_report_add_problem(c, CHECK_ERROR, &problem);
    } else if (lack == PDF_TOOL_LACKS_CHINESE) {
        problem.cause = BYTES_LIT("本机读不出未嵌入字体的中文，这类文书无法登记");
        problem.remedy = BYTES_LIT("请安装 poppler-data");
        check_report_add_problem(c, CHECK_WARNING, &problem);
    }
}

void check_court_platform_config(const struct config_check_context *c)
{
    DEFER(process_genesis_fini) struct process_genesis read = {0};
    const struct genesis                              *g = check_and_load_genesis_setting(c, &read);
    const enum rule_for_key_missing_from_genesis       rule =
        get_valid_setting_text(c, "node_url")[0] != 0 ? KEY_MAY_BE_NEWER : KEY_MUST_BE_LISTED;
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"submission_key", KEY_SUBMISSION, rule}, NULL);
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"receipt_key", KEY_RECEIPT, KEY_NEED_NOT_BE_LISTED},
        NULL);
    check_signing_key_setting(
        c, g, (struct key_setting_to_check){"http_key", KEY_HTTP, KEY_NEED_NOT_BE_LISTED}, NULL);
    if (get_valid_setting_text(c, "seal_key")[0] != 0)
        check_signing_key_setting(
            c, g, (struct key_setting_to_check){"seal_key", KEY_SEAL, KEY_NEED_NOT_BE_LISTED},
            NULL);
    check_databases_and_vaults(c, DB_OF_COURT);
    check_party_sign_in_settings(c);
    check_all_admitted_filer_keys(c);
    check_filing_rules_file(c);
    check_socket_path_setting(c, "socket");
    check_listen_address(c, "listen_address");
    check_ports_distinct_and_free(c, court_config, court_config_n, probe_process_run_state(c));
    check_court_platform_base_url(c);
    check_web_ui_url_setting(c);
    check_mail_and_chat_settings(c);
    check_staff_ldap_settings(c);
    check_reference_data(c);
    check_pdf_tools(c);
    check_clock_is_synchronised(c);
    check_node_or_log_mirror_urls(c, g);
    check_case_management_system_settings(c);
}

#include "cli/litigation/print_suit_responses.h"

#include <stdio.h>
#include <string.h>

#include "app/decoded_filing_status.h"
#include "host/json_type_conversions.h"

bool suit_response_needs_user_action(const json_t *answer)
{
    JSON_EACH(draft, json_object_get(answer, "drafts"))
        if (strcmp(json_member_str(draft, "outcome"), "drafted") != 0) return true;
    if (json_member_int(answer, "unsealed") > 0) return true;
    return strcmp(json_member_str(answer, "result"), "defects") == 0 ||
           strcmp(json_member_str(answer, "result"), "conflict") == 0;
}

static void print_pre_suit_check_findings(const json_t *response)
{
    JSON_EACH(f, json_object_get(response, "findings")) {
        const char *place = json_member_str(f, "place");
        printf("    %s  %s%s%s%s\n", json_member_str(f, "level"), json_member_str(f, "words"),
               place[0] == 0 ? "" : "（", place, place[0] == 0 ? "" : "）");
        if (json_object_get(f, "decision") != NULL)
            printf("          经办决定继续：%s\n", json_member_str(f, "decision"));
    }
}

static void print_changes_since_draft(const json_t *response)
{
    const json_t *list = json_object_get(response, "changes");
    JSON_EACH(c, list)
        printf("    起草后有变更  %s：%s → %s\n", json_member_str(c, "what"),
               json_member_str(c, "before"), json_member_str(c, "after"));
    list = json_object_get(response, "new_records");
    JSON_EACH(r, list)
        printf("    新的记录  %s  %s  %s\n", json_member_str(r, "record"), json_member_str(r, "on"),
               json_member_str(r, "event"));
}

static void warn_of_problems_sending_evidence_to_court(const json_t *suit)
{
    const char *notice = json_member_str(suit, "delivery_notice");
    const char *text = json_member_str(json_object_get(suit, "records"), "words");
    const char *fault = json_member_str(json_object_get(suit, "delivery"), "fault");
    if (notice[0] != 0) printf("    注意  %s\n", notice);
    if (text[0] != 0) printf("    还款记录完整性  %s\n", text);
    if (fault[0] != 0) printf("    记录未能提交法院  %s\n", fault);
}

static void print_suit(const json_t *suit)
{
    printf("  %-16s  %s  %s  %s  %s元  %s\n", json_member_str(suit, "reference"),
           json_member_str(suit, "label"), json_member_str(suit, "contract_no"),
           json_member_str(suit, "borrower"), json_member_str(suit, "total"),
           json_member_str(suit, "note"));
    print_changes_since_draft(suit);
    print_pre_suit_check_findings(suit);
    JSON_EACH(one, json_object_get(suit, "to_confirm"))
        printf("    批准即确认  %s\n", json_string_value(one));
    warn_of_problems_sending_evidence_to_court(suit);
}

/* Prints the lawsuits that the court has on file but the bank has no record of. They are printed
 * first, because the court's deadlines for paying fees and submitting missing documents apply to
 * them too. */
static void print_suits_known_only_to_court(const json_t *list)
{
    JSON_EACH(item, list) {
        const json_t *f = item, *status = json_object_get(f, "status");
        printf("  %-20s  仅在法院  %s  %s\n    待办 %s：%s\n", json_member_str(f, "reference"),
               json_member_str(status, "state"), json_member_str(status, "case_number"),
               json_member_str(f, "task"), json_member_str(f, "words"));
    }
}

static void print_suits_and_overdue_loans(const json_t *response)
{
    const json_t *suits = json_object_get(response, "suits"),
                 *loans = json_object_get(response, "loans");
    print_suits_known_only_to_court(json_object_get(response, "found"));
    printf("诉讼 %zu 件\n", json_array_size(suits));
    JSON_EACH(suit, suits) print_suit(suit);
    printf("逾期未起诉 %zu 笔\n", json_array_size(loans));
    JSON_EACH(l, loans) {
        const char *total = json_member_str(l, "total");
        printf("  %s  %s  %s%s\n", json_member_str(l, "contract_no"),
               json_member_str(l, "borrower"), total, total[0] == 0 ? "" : "元");
        print_pre_suit_check_findings(l);
    }
}

static void print_suit_drafting_results(const json_t *answer)
{
    const json_t *drafts = json_object_get(answer, "drafts");
    if (json_array_size(drafts) == 0) puts("暂无可起草的逾期贷款");
    JSON_EACH(d, drafts) {
        const bool is_done = strcmp(json_member_str(d, "outcome"), "drafted") == 0;
        printf("  %s  %s  %s\n", json_member_str(d, "contract_no"), is_done ? "已起草" : "未起草",
               is_done ? json_member_str(d, "reference") : json_member_str(d, "why"));
        print_pre_suit_check_findings(d);
    }
}

/* --- Printing the status of filings sent to the court ----------------------------------------- */

static void print_filing_errors(const json_t *list)
{
    JSON_EACH(d, list) {
        const bool is_stop = strcmp(json_member_str(d, "hinders"), "receipt") == 0;
        if (strcmp(json_member_str(d, "code"), "site") == 0) {
            /* The detail text comes from the court's website and is printed unchanged. */
            printf("    %s\n", json_member_str(d, "detail"));
            continue;
        }
        printf("    %s  %s（%s）\n", is_stop ? "不能收件" : "立案前补正",
               json_member_str(d, "detail"), json_member_str(d, "pointer"));
    }
}

/* Returns the text for the result of the court's automatic check. That check covers only formal
 * requirements; a clerk decides on registration. */
static const char *court_precheck_result_text(const json_t *answer)
{
    const char *result = json_member_str(answer, "result");
    if (strcmp(result, "defects") == 0) return "有缺陷，法院不能收件";
    if (strcmp(result, "conflict") == 0) return "法院在该编号下已收到另一份申请，不能收件";
    if (strcmp(result, "repeated") == 0) return "法院已收到相同的申请，无需再次提交";
    return strcmp(result, "ready") == 0 ? "可以提交，是否立案由法院审查" : "法院未返回结论，请重试";
}

static void print_court_precheck_result(const json_t *answer)
{
    const json_t *fee = json_object_get(answer, "fee");
    printf("  %s  %s", json_member_str(answer, "reference"), court_precheck_result_text(answer));
    if (fee != NULL) printf("  诉讼费约%s元", json_member_str(fee, "amount"));
    putchar('\n');
    print_filing_errors(json_object_get(answer, "errors"));
}

static void print_filing(const json_t *filing)
{
    const json_t *status = json_object_get(filing, "status"),
                 *tasks = json_object_get(filing, "tasks");
    printf("  %-20s  %s  %s  %s\n", json_member_str(filing, "reference"),
           json_member_str(filing, "label"), json_member_str(status, "state"),
           json_member_str(status, "case_number"));
    JSON_EACH(t, tasks) {
        printf("    待办 %s：%s\n", json_member_str(t, "task"), json_member_str(t, "words"));
        print_filing_errors(json_object_get(t, "detail"));
        if (json_object_get(t, "due_on") != NULL)
            printf("    截止日期 %s\n", json_member_str(t, "due_on"));
        print_changes_since_draft(t);
        if (json_object_get(t, "reason") != NULL)
            printf("    按原内容继续的理由，待复核人确认：%s\n", json_member_str(t, "reason"));
    }
    DEFER(court_status_fini) struct court_status decoded_status = {0};
    if (court_status_decode((json_t *)(uintptr_t)status, NULL, &decoded_status) != GZ_OK) return;
    print_filing_errors(decoded_status.supplement.reasons);
    const char *text = court_status_clerk_remark(&decoded_status);
    if (text[0] != 0) printf("    法院意见：%s\n", text);
}

static void print_filings(const json_t *answer)
{
    const json_t *suits = json_object_get(answer, "suits");
    print_suits_known_only_to_court(json_object_get(answer, "found"));
    if (json_array_size(suits) == 0) puts("暂无已提交法院的案件");
    JSON_EACH(suit, suits) {
        JSON_EACH(filing, json_object_get(suit, "filings")) print_filing(filing);
    }
    JSON_EACH(item, json_object_get(answer, "answers"))
        printf("  补正“%s”：%s\n", json_member_str(item, "asked"), json_member_str(item, "says"));
}

static void print_seal_status_of_suit_documents(const json_t *suit)
{
    const json_t *papers = json_object_get(suit, "papers");
    printf("  %s  %s\n", json_member_str(suit, "reference"), json_member_str(suit, "borrower"));
    JSON_EACH(p, papers)
        printf("    %s  %s  %s\n", json_member_str(p, "word"), json_member_str(p, "title"),
               json_member_str(p, "how"));
    if (json_member_int(suit, "unsealed") > 0)
        puts("    未盖章的文书：批准后用 --files 导出，打印盖章，再用 --paper 和 --scan 上传");
}

enum gz_err suit_print_response_as_text(const char *subcommand, const json_t *answer,
                                        bool *needs_user_action)
{
    *needs_user_action = suit_response_needs_user_action(answer);
    if (strcmp(subcommand, "list") == 0) print_suits_and_overdue_loans(answer);
    else if (strcmp(subcommand, "draft") == 0) print_suit_drafting_results(answer);
    else if (strcmp(subcommand, "seal") == 0) print_seal_status_of_suit_documents(answer);
    else if (strcmp(subcommand, "check") == 0) print_court_precheck_result(answer);
    else if (json_object_get(answer, "suits") != NULL) print_filings(answer);
    else print_suit(answer);
    return fflush(stdout) == 0 ? GZ_OK : GZ_IO;
}

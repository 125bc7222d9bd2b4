#include "cli/evidence/order_words.h"

#include <stdio.h>
#include <string.h>

#include "app/verify/known_kinds.h"
#include "base/beijing.h"
#include "base/time.h"
#include "cli/bank_client.h"
#include "core/entry.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { KINDS_MAX = 64, DAY_TEXT = 10 };

/* --- Counting the bank's records of the loan to be destroyed ---------------------------------- */

struct loan_record_summary {
    size_t  n, kinds_n;
    int64_t first_ms, last_ms;
    struct {
        char   name[ENTRY_KIND_MAX + 1];
        size_t n;
    } kinds[KINDS_MAX];
};

static void count_record_of_kind(struct loan_record_summary *c, const char *kind)
{
    size_t i = 0;
    while (i < c->kinds_n && strcmp(c->kinds[i].name, kind) != 0) i++;
    if (i == KINDS_MAX) return;
    if (i == c->kinds_n)
        (void)snprintf(c->kinds[c->kinds_n++].name, ENTRY_KIND_MAX + 1, "%s", kind);
    c->kinds[i].n++;
}

static void add_records_to_summary(struct loan_record_summary *c, const json_t *records)
{
    JSON_EACH(r, records) {
        const char   *kind = json_string_value(json_object_get(r, "kind"));
        const int64_t at = json_member_int(r, "received_ms");
        if (kind != NULL) count_record_of_kind(c, kind);
        if (c->n == 0 || at < c->first_ms) c->first_ms = at;
        if (at > c->last_ms) c->last_ms = at;
        c->n++;
    }
}

/* Finds the internal ID of the loan to which a record belongs. *loan_handle receives that ID, or
 * NULL if the bank has no such record. */
static enum gz_err find_loan_of_record(struct bank_client *bank, struct bytes record_id,
                                       json_t **answer, const char **loan_handle)
{
    DEFER(json_unref) json_t *request =
        json_pack("{s:s, s:s%}", "by", "id", "value", record_id.p, record_id.n);
    TRY(bank_client_call(bank, "/control/find", request, answer));
    const json_t *first = json_array_get(json_object_get(*answer, "records"), 0);
    *loan_handle = json_string_value(json_object_get(first, "matter"));
    return GZ_OK;
}

static enum gz_err count_records_to_destroy(struct bank_client         *bank,
                                            const struct destroy_order *order,
                                            struct loan_record_summary *out)
{
    DEFER(json_unref) json_t *found = NULL;
    DEFER(json_unref) json_t *request = json_pack("{s:s}", "by", "loan");
    const char               *matter = NULL;
    if (order->record.n > 0) {
        TRY(find_loan_of_record(bank, order->record, &found, &matter));
        if (matter == NULL) return GZ_OK;
        json_object_set_new(request, "value", json_string(matter));
    } else
        json_object_set_new(request, "value",
                            json_stringn((const char *)order->matter.p, order->matter.n));
    for (bool more = true; more;) {
        DEFER(json_unref) json_t *page = NULL;
        TRY(bank_client_call(bank, "/control/find", request, &page));
        add_records_to_summary(out, json_object_get(page, "records"));
        json_t *next = json_object_get(page, "next");
        more = json_is_integer(next);
        json_object_set(request, "after", next);
    }
    return GZ_OK;
}

static const char *format_beijing_date(int64_t ms, char out[TIME_TEXT_SIZE])
{
    (void)time_encode((struct time){.s = ms / 1000}, BEIJING_MINUTES, out);
    out[DAY_TEXT] = 0;
    return out;
}

static void print_records_to_destroy(const struct loan_record_summary *c)
{
    char first[TIME_TEXT_SIZE], last[TIME_TEXT_SIZE];
    if (c->n == 0) {
        puts("  记录      银行无该笔贷款的记录：请核对指令");
        return;
    }
    printf("  记录      %zu 条，%s 至 %s 登记：", c->n, format_beijing_date(c->first_ms, first),
           format_beijing_date(c->last_ms, last));
    for (size_t i = 0; i < c->kinds_n; i++) {
        const struct bytes label = kind_label(bytes_str(c->kinds[i].name));
        const struct bytes name = label.n > 0 ? label : bytes_str(c->kinds[i].name);
        printf("%s%.*s %zu", i == 0 ? "" : "、", (int)name.n, (const char *)name.p, c->kinds[i].n);
    }
    putchar('\n');
}

static enum gz_err fetch_and_print_records_to_destroy(const struct destroy_order *order,
                                                      const char                 *socket)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    struct loan_record_summary                   c = {0};
    if (!bank_client_is_answered(socket)) {
        puts("  记录      银行进程无响应，无法列出；请先用 guzheng history 核对");
        return GZ_OK;
    }
    TRY(bank_client_open(socket, &bank));
    TRY(count_records_to_destroy(bank, order, &c));
    print_records_to_destroy(&c);
    return GZ_OK;
}

/* --- Printing the order to destroy a loan's data ---------------------------------------------- */

static void print_labelled_line(const char *label, struct bytes text)
{
    printf("  %s%.*s\n", label, (int)text.n, (const char *)text.p);
}

static void print_destruction_order_signers(const struct note *signed_order)
{
    struct bytes     lines = signed_order->lines;
    struct note_line line;
    while (note_next_line(&lines, &line)) print_labelled_line("已签名    ", line.name);
}

enum gz_err order_words_print(const struct destroy_order *order, const struct note *note,
                              const char *socket)
{
    const struct date until = order->retention_until;
    puts("销毁指令：");
    print_labelled_line("机构      ", order->organisation);
    if (order->matter.n > 0) print_labelled_line("贷款      事项 ", order->matter);
    else print_labelled_line("贷款      该证据编号所属的贷款：", order->record);
    TRY(fetch_and_print_records_to_destroy(order, socket));
    print_labelled_line("理由      ", order->reason);
    print_labelled_line("依据      ", order->ground);
    printf("  保存期限  至 %04d-%02d-%02d\n", until.year, until.month, until.day);
    printf("  保全要求  %s    未办结的投诉  %s\n", order->no_legal_hold ? "无" : "有",
           order->no_open_grievance ? "无" : "有");
    print_destruction_order_signers(note);
    puts("执行之后，本机构所存的该笔贷款的全部内容，连同所有备份中的，任何人均无法再读取，"
         "不可恢复。\n"
         "已出具的证书与账本中的证明仍然有效。");
    return GZ_OK;
}

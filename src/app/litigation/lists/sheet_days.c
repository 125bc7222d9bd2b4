#include "app/litigation/lists/sheet_days.h"

#include <string.h>

#include "document/imported_record.h"
#include "litigation/loan/loan_record_fields.h"

#define MEMBER "sheet_days"

struct latest_sheet {
    const struct loan_branch *lent_by;
    int32_t                   day;
};

static int32_t day_of_balance(const struct loan_facts *f, const struct voucher_record *r)
{
    struct bytes text = loan_field_value(f, r, "occurred_on");
    struct date  day;
    if (text.n == 0) text = loan_field_value(f, r, "occurred_at");
    return loan_parse_beijing_date(text, &day) == GZ_OK ? (int32_t)date_to_days(day) : 0;
}

void sheet_days_put(const struct loan_facts *f, json_t *summary)
{
    struct sheet_days days = {0};
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!record_is_current_and_of_kind(f, r, "loan.balance")) continue;
        const int32_t day = day_of_balance(f, r);
        if (day > days.newest) days.newest = day;
        if (day > days.imported && voucher_is_imported(r)) days.imported = day;
    }
    if (days.imported != 0)
        json_object_set_new(summary, MEMBER, json_pack("[i, i]", days.imported, days.newest));
}

struct sheet_days sheet_days_take(json_t *summary)
{
    struct sheet_days days = {0};
    (void)json_unpack(summary, "{s?[i, i]}", MEMBER, &days.imported, &days.newest);
    json_object_del(summary, MEMBER);
    return days;
}

static struct latest_sheet *find_branch(const struct buf *latest, const struct loan_branch *lent_by)
{
    struct latest_sheet *all = (void *)latest->p;
    for (size_t i = 0; i < latest->n / sizeof *all; i++)
        if (strcmp(all[i].lent_by->sub_branch, lent_by->sub_branch) == 0 &&
            strcmp(all[i].lent_by->lender, lent_by->lender) == 0)
            return &all[i];
    return NULL;
}

enum gz_err sheet_days_note(struct buf *latest, const struct loan_branch *lent_by,
                            struct sheet_days days)
{
    if (days.imported == 0) return GZ_OK;
    const struct latest_sheet own = {lent_by, days.imported};
    struct latest_sheet      *known = find_branch(latest, lent_by);
    if (known == NULL) return buf_add(latest, (struct bytes){(const uint8_t *)&own, sizeof own});
    if (own.day > known->day) *known = own;
    return GZ_OK;
}

bool sheet_days_are_left_out(const struct buf *latest, const struct loan_branch *lent_by,
                             struct sheet_days days)
{
    const struct latest_sheet *known = days.imported == 0 ? NULL : find_branch(latest, lent_by);
    return known != NULL && days.newest < known->day;
}

/* A bank's ledger of cases, and after a zero byte its mapping. A refusal gives its reason, a wrong
 * row has a fault to show, and an accepted row has a party and only real days and amounts. The
 * survey can be encoded, its choices read the same rows again, and refused rows can be exported. */
#include "app/litigation/import/case_rules.h"
#include "app/litigation/import/sheet_export.h"
#include "app/litigation/import/sheet_survey.h"
#include "base/beijing.h"
#include "base/text.h"
#include "fuzz.h"
#include "host/json_ref.h"
#include "intake/workbook.h"

static const struct date today = {2026, 12, 1};

static void check_accepted_case(const struct imported_case *c, const struct import_row *row)
{
    struct date  day;
    struct money amount;
    require(c->parties.n > 0);
    for (size_t column = 0; column < CASE_COLUMNS; column++)
        POOL_EACH(value, row->cells[column]) {
            const struct bytes    text = bytes_str(*value);
            const enum field_type type = case_sheet_kind.columns[column].type;
            require(text_is_utf8(text));
            if (text.n > 0 && type == FIELD_DATE) require(date_decode(text, &day) == GZ_OK);
            if (text.n > 0 && type == FIELD_MONEY)
                require(money_decode(text, &amount) == GZ_OK && money_fen(amount) >= 0);
        }
}

static bool read_and_check(const struct sheet_source *source, struct import_file *file)
{
    DEFER(buf_fini) struct buf why = {0}, xlsx = {0};
    DEFER(json_unref) json_t  *preview = json_object();
    if (import_file_read(source, file, &why) != GZ_OK) {
        require(why.n > 0 && text_is_utf8(buf_bytes(&why)));
        return false;
    }
    POOL_EACH(sheet, file->sheets)
        POOL_EACH(row, sheet->rows) {
            struct imported_case c = imported_case_empty(sheet->pool, today);
            imported_case_decode(&c, row, NULL);
            case_rules_check_new(&c);
            POOL_EACH(fault, c.faults)
                import_sheet_fault(sheet, row, fault->column, "%s", fault->cause);
            if (row->is_wrong) require(row->faults.n > 0);
            else check_accepted_case(&c, row);
        }
    require(sheet_survey_add_reading(file, preview) == GZ_OK);
    const enum gz_err e = sheet_export_refused_rows(file, &xlsx);
    require((e == GZ_OK || e == GZ_MISSING) && !file->pool.has_failed);
    return true;
}

static void check_survey(struct sheet_source source)
{
    DEFER(import_file_fini) struct import_file     guessed = {0}, again = {0};
    DEFER(sheet_choices_fini) struct sheet_choices choices = {0};
    DEFER(json_unref) json_t                      *survey = NULL, *stored = NULL;
    DEFER(buf_fini) struct buf                     why = {0};
    source.choices = &choices;
    if (!read_and_check(&source, &guessed)) return;
    require(sheet_survey_encode(&guessed, (struct survey_names[NAMES_KINDS]){0}, &survey) == GZ_OK);
    require(sheet_choices_encode(&guessed.choices, &stored) == GZ_OK);
    require(sheet_choices_decode(stored, &choices, &why) == GZ_OK);
    require(read_and_check(&source, &again) && again.faults.n == guessed.faults.n);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(import_file_fini) struct import_file file = {0};
    const struct bytes                         input = {data, size};
    const size_t              end = workbook_is_one(input) ? size : bytes_find(input, 0);
    const struct sheet_source source = {&(struct import_upload){.content = {data, end}},
                                        1,
                                        (const struct sheet_kind *[]){&case_sheet_kind, NULL},
                                        &(struct sheet_choices){.total = NULL},
                                        .mapping = bytes_slice(input, end + (end < size), size),
                                        .now = beijing_midnight(today)};
    if (source.mapping.n > 0) (void)read_and_check(&source, &file);
    else check_survey(source);
    return 0;
}

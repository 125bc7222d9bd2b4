#include "cli/people/borrower_account_name.h"

#include "app/open_vaults.h"
#include "app/record/lookup_hash.h"
#include "base/beijing.h"
#include "base/identity_document.h"
#include "base/refusal.h"
#include "base/text.h"
#include "cli/read_password.h"
#include "host/host.h"
#include "process/process_store.h"

static_assert(2 * PERSON_HASH_SIZE <= ACCOUNT_NAME_MAX, "the hash is a name");

void encrypted_stores_close(struct opened_encrypted_stores *v)
{
    for (size_t i = 0; i < SIDES; i++) vault_close(&v->list[i]);
}

enum gz_err encrypted_stores_open(const struct config *config, struct db *db,
                                  struct opened_encrypted_stores *v, struct buf *why)
{
    struct vault_options options[SIDES];
    process_vault_options(config, options);
    for (size_t i = 0; i < SIDES; i++) options[i].only_looks = true;
    return vaults_open(options, db, v->list, why);
}

enum gz_err borrower_account_name_from_stdin(const struct config *config, struct db *db,
                                             char name[ACCOUNT_NAME_MAX + 1], struct buf *why)
{
    DEFER(password_input_fini) struct buf                        number = {0};
    DEFER(encrypted_stores_close) struct opened_encrypted_stores vaults = {0};
    uint8_t                                                      person[PERSON_HASH_SIZE];
    TRY(secret_input_read("身份证号码", &number, why));
    if (identity_document_check(DOCUMENTS, buf_bytes(&number), date_in_beijing(clock_now())) !=
        CHECK_DIGIT_OK)
        return refuse(why, GZ_MALFORMED,
                      "不是有效的证件号码：身份证号码为 18 位，校验位须相符，字母为大写\n");
    TRY(encrypted_stores_open(config, db, &vaults, why));
    const struct bank bank = {.identity = vaults.list[SIDE_IDENTITY]};
    lookup_hash_person(&bank, buf_bytes(&number), person);
    text_to_hex(BYTES_OF(person), name);
    return GZ_OK;
}

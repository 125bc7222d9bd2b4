#include "app/operation/journal_stake.h"

#include "app/operation/backup_make.h"
#include "app/operation/backup_state.h"
#include "app/operation/journal.h"

/* A backup from before a destruction is of use only with its journal. */
enum gz_err journal_stake_encode(const struct bank *bank, json_t **out)
{
    struct backup_state backups = {0};
    uint64_t            generation = 0;
    DB_SESSION(db, bank->pool);
    const struct journal_health h = journal_health(db);
    if (bank->folder != NULL) backup_state_read(bank->folder, &backups);
    if (backups.made_s != 0) TRY(backup_generation(bank, &generation));
    const bool  has_backup = backups.made_s != 0 && backups.generation == generation;
    const char *loses = has_backup ? "since" : "all";
    *out =
        json_pack("{s:b, s:b, s:s?, s:s, s:o, s:b}", "is_kept", (int)h.is_kept, "is_backed",
                  (int)h.is_backed, "trouble", h.trouble, "loses", h.is_backed ? "nothing" : loses,
                  "since", has_backup && !h.is_backed ? json_integer(backups.made_s) : json_null(),
                  "has_keepers", (int)keepers_are_named(bank->keepers));
    if (vault_objects(bank->vault) != NULL)
        json_object_set_new(*out, "needs_object_store", json_true());
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

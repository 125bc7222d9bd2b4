/* Reports, for the bank's status output, how much data would be lost if the disk failed now. */
#pragma once
#include <jansson.h>

#include "app/bank.h"

/* Sets *out to a JSON object on how much data a disk failure would lose now:
 *   "is_kept", "is_backed", "trouble": is_enabled, has_backup, error_text of backup_journal_health
 *   "loses": "nothing", "all", "since", or "unknown" if the server cannot be asked
 *   "since": the Unix time after which data would be lost
 *   "is_backup_on_data_disk": present if "since" holds only for a copy of backup_folder
 *   "has_keepers": the master keys have custodians; without them no backup can be decrypted
 *   "is_skipped": present while writes are accepted without the journal's disk
 *   "restores_until": the Unix time of the newest usable backup, or 0; present while a
 *     standby has every commit but the journal cannot bring a backup up to date
 *   "rows": on PostgreSQL, {"receiver": wal_archive_state_name, "has_standby", "trouble"} */
enum gz_err journal_stake_encode(const struct bank *bank, json_t **out);

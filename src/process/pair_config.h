/* Reads and checks the settings of a bank or court platform that runs on an active and a
 * standby machine. */
#pragma once
#include "host/config.h"

bool        pair_is_configured(const struct config *c);
/* Returns the folder for state that must survive a takeover: the setting `shared_folder` if there
 * is a standby machine, otherwise the setting `folder`. */
const char *pair_state_folder(const struct config *c);
/* Returns true if the master key for identifying data (identity_master_key) lies outside
 * shared_folder, on storage of its own. */
bool        is_identity_key_outside_shared_folder(const struct config *c);
/* Returns true if an active/standby pair keeps both master keys in one folder: the key for business
 * data and the key for data that identifies persons. */
bool        pair_master_keys_share_folder(const struct config *c);
/* Returns GZ_MALFORMED, with a line in *why for each setting that would not survive a takeover. */
enum gz_err pair_check_config(const struct config *c, struct buf *why);
/* Creates the folders for incoming batch files on a new standby machine. Folders outside the
 * configuration's folder are not created, because that could hide a missing mount. */
enum gz_err pair_create_local_inbox_folders(const struct config *c);
/* Whether this setting is the path of a key or rule file, which must be identical on both
 * machines. */
bool pair_setting_is_synced_file_path(const struct config *c, const struct config_row *setting);
/* Writes a hex digest of everything that must be equal on both machines: the configuration except
 * for its ports, and the keys and rules that it names. */
enum gz_err pair_digest_settings(const struct config *c, char *hex_digest);

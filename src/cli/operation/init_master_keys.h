/* The master keys of a new bank or court platform: their folders, and their creation. */
#pragma once
#include "cli/operation/init_command_options.h"

#define INIT_MASTER_KEYS_USAGE                                                                     \
    "  --keys         生成主密钥的目录，须已存在，且只供本进程使用；"                              \
    "其中已有的主密钥沿用\n"                                                                       \
    "  --identity-keys  身份库主密钥另行存放的目录，要求同上；默认与业务库主密钥在一处\n"

struct master_key_setup {
    const char *process_type;  /* The type of process: "bank" or "court". */
    const char *config_folder; /* The folder of config.yaml. */
    /* True if a database exists. A missing master key is then an error, because a new key could not
     * decrypt the data. */
    bool        has_database;
};

/* Checks the folders of --keys and --identity-keys in `values`, and makes their paths absolute. */
enum gz_err init_master_keys_check_folders(struct init_transaction *r, json_t *values);
/* Creates the two master keys, for business data and for identity data, unless they exist. Adds
 * their paths to `values`, from which the configuration file is generated. */
enum gz_err init_master_keys_create(struct init_transaction *r, const struct master_key_setup *m,
                                    json_t *values);

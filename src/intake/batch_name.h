/* Classifies a file in an intake folder by its name. Copying, downloading and opening files leaves
 * temporary files there, and a partial file must never be taken for a complete batch. */
#pragma once

/* The classes of file names. Each row is X(constant, code, Chinese explanation and advice). */
#define BATCH_NAME_TABLE(X)                                                                        \
    X(ROWS, "", "")                                                                                \
    X(BESIDE, "beside", "控制文件、完成标记或结果文件，不是批量文件")                              \
    X(ORIGINAL, "original", "原件随载有其文件名的批量文件一并接收，不单独提交")                    \
    X(HALF, "half_copied", "尚未传完或下载完，请待其恢复原名后重新提交")                           \
    X(OPEN, "open", "表格软件打开文件时生成的临时文件，关闭后自动消失")                            \
    X(BACKUP, "backup", "编辑时自动生成的旧副本，不予接收")                                        \
    X(HIDDEN, "hidden", "以点开头的隐藏文件不予接收，传送中的文件也常以此方式命名")                \
    X(SYSTEM, "system", "操作系统生成的文件，无需处理")                                            \
    X(FOLDER, "folder", "子目录中的文件未读取，请单独提交")

enum batch_name {
#define BATCH_NAME_ENUM(name, code, hint) BATCH_NAME_##name,
    BATCH_NAME_TABLE(BATCH_NAME_ENUM)
#undef BATCH_NAME_ENUM
        BATCH_NAMES
};
const char     *batch_name_code(enum batch_name n);
const char     *batch_name_hint(enum batch_name n);
/* Classifies a file name. The caller must check separately whether it names a folder. */
enum batch_name batch_name_of(const char *name);
/* Returns true if `name` ends with `suffix`, ignoring case. */
bool            batch_name_ends(const char *name, const char *suffix);

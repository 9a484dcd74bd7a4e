error: r1 answers with TLS only, and s1, s2 and s3 do not speak it
